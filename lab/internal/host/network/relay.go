package network

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

const (
	// offloadHeader precedes each frame on the socket. It says that the checksum is still to be computed.
	offloadHeader = 10
	// allProtocols is ETH_P_ALL in the network's byte order.
	allProtocols = unix.ETH_P_ALL << 8
	// inFlight is how many frames of one link may be delayed at a time. Like a router, the relay drops the rest.
	inFlight = 4096
)

// Relay makes links half broken on a kernel without netem. LinkFilter drops all their frames, and the relay, which has
// seen them arrive, sends those that survive. It runs as long as the process.
type Relay struct {
	socket, bridge int
	port           uint16
	damaged        atomic.Pointer[map[Link]Damage]
	// groups has the group of the cable behind each hardware address, and queues the delayed frames of each link.
	groups map[[6]byte]uint32
	queues map[Link]chan delayed
}

type delayed struct {
	due   time.Time
	frame []byte
}

// NewRelay returns a Relay for a TCP port, on the bridge of the caller's network namespace.
func NewRelay(port uint16) (*Relay, error) {
	bridge, err := netlink.LinkByName(bridgeName)
	if err != nil {
		return nil, fmt.Errorf("find bridge: %w", err)
	}
	socket, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, allProtocols)
	if err != nil {
		return nil, fmt.Errorf("open a packet socket: %w", err)
	}
	filter := portFilter(port)
	err = errors.Join(
		unix.SetsockoptInt(socket, unix.SOL_PACKET, unix.PACKET_VNET_HDR, 1),
		unix.SetsockoptInt(socket, unix.SOL_PACKET, unix.PACKET_IGNORE_OUTGOING, 1),
		unix.SetsockoptSockFprog(socket, unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}),
	)
	if unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, 8<<20) != nil {
		// Only real root may exceed the system's limit.
		err = errors.Join(err, unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_RCVBUF, 8<<20))
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("set up the packet socket: %w", err), unix.Close(socket))
	}
	r := &Relay{socket: socket, bridge: bridge.Attrs().Index, port: port, groups: map[[6]byte]uint32{}, queues: map[Link]chan delayed{}}
	r.Set(nil)
	go r.run()
	return r, nil
}

// portFilter is a socket filter for frames from or to a TCP port. Hosts send no IP options or extension headers.
func portFilter(port uint16) []unix.SockFilter {
	const loadByte, loadHalf, ifEqual, result = 0x30, 0x28, 0x15, 0x06
	var program []unix.SockFilter
	for _, family := range []struct{ etherType, protocolAt, portsAt uint32 }{{unix.ETH_P_IP, 23, 34}, {unix.ETH_P_IPV6, 20, 54}} {
		program = append(program, []unix.SockFilter{
			{Code: loadHalf, K: 12}, {Code: ifEqual, K: family.etherType, Jf: 7},
			{Code: loadByte, K: family.protocolAt}, {Code: ifEqual, K: unix.IPPROTO_TCP, Jf: 5},
			{Code: loadHalf, K: family.portsAt}, {Code: ifEqual, K: uint32(port), Jt: 2},
			{Code: loadHalf, K: family.portsAt + 2}, {Code: ifEqual, K: uint32(port), Jf: 1},
			{Code: result, K: 1 << 18},
		}...)
	}
	return append(program, unix.SockFilter{Code: result})
}

// Set replaces the damaged links. The Relay keeps the map.
func (r *Relay) Set(damaged map[Link]Damage) { r.damaged.Store(&damaged) }

func (r *Relay) run() {
	buffer := make([]byte, 1<<17)
	var last *map[Link]Damage
	for began := time.Now(); ; {
		n, err := unix.Read(r.socket, buffer)
		if err != nil || n < offloadHeader+54 {
			continue
		}
		if damaged := r.damaged.Load(); damaged != last {
			// A new host may have the address of an earlier one.
			last = damaged
			clear(r.groups)
		}
		frame := buffer[offloadHeader:n]
		way := Link{From: r.group([6]byte(frame[6:])), To: r.group([6]byte(frame))}
		link, portsAt := way, 34
		if binary.BigEndian.Uint16(frame[12:]) == unix.ETH_P_IPV6 {
			portsAt = 54
		}
		if binary.BigEndian.Uint16(frame[portsAt:]) == r.port {
			link = Link{From: way.To, To: way.From}
		}
		switch damage := (*last)[link]; {
		case !damage.passes(len(frame), time.Since(began)):
		case damage.Delay == 0:
			r.send(buffer[:n])
		default:
			select {
			case r.queue(way) <- delayed{time.Now().Add(damage.Delay), slices.Clone(buffer[:n])}:
			default:
			}
		}
	}
}

// passes is false for the zero Damage, which a link that the bridge forwards by itself has too.
func (d Damage) passes(size int, at time.Duration) bool {
	return d != Damage{} && (d.MaxFrame == 0 || size <= d.MaxFrame) && (d.Every == 0 || at%d.Every >= d.Down) && rand.Float64() >= d.Loss
}

func (r *Relay) queue(way Link) chan<- delayed {
	if r.queues[way] == nil {
		queue := make(chan delayed, inFlight)
		r.queues[way] = queue
		go func() {
			for d := range queue {
				time.Sleep(time.Until(d.due))
				r.send(d.frame)
			}
		}()
	}
	return r.queues[way]
}

// send hands a frame to the bridge itself, whose own frames the filter does not see. One that fails is lost, as on a wire.
func (r *Relay) send(frame []byte) {
	etherType := binary.NativeEndian.Uint16(frame[offloadHeader+12:])
	_ = unix.Sendto(r.socket, frame, unix.MSG_DONTWAIT, &unix.SockaddrLinklayer{Ifindex: r.bridge, Protocol: etherType})
}

// group returns 0 for an address that the bridge has not learned.
func (r *Relay) group(address [6]byte) uint32 {
	if group, known := r.groups[address]; known {
		return group
	}
	learned, _ := netlink.NeighList(0, unix.AF_BRIDGE)
	for _, entry := range learned {
		if slices.Equal(entry.HardwareAddr, address[:]) {
			if cable, err := netlink.LinkByIndex(entry.LinkIndex); err == nil {
				r.groups[address] = cable.Attrs().Group
			}
		}
	}
	return r.groups[address]
}
