package wal

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
)

// The types of records.
const (
	recordMetadata = iota + 1
	recordEntry
	recordState
	recordChecksum
)

const (
	// Each record begins with its length; the highest byte says how many bytes pad it to a multiple of eight.
	lengthBytes = 8
	padBits     = 56
	padded      = 0x80
	// sector is what a disk writes whole or not at all.
	sector = 512
)

var (
	castagnoli = crc32.MakeTable(crc32.Castagnoli)
	errDamaged = errors.New("a record is damaged")
)

// message is a protobuf message whose last field may hold bytes. The others are numbers, by their field number.
type message struct {
	numbers [4]uint64
	bytes   []byte
}

func parse(data []byte, bytesField protowire.Number) (m message, err error) {
	for len(data) > 0 {
		field, wire, n := protowire.ConsumeTag(data)
		if n < 0 {
			return m, errDamaged
		}
		data = data[n:]
		switch {
		case field < bytesField && wire == protowire.VarintType:
			m.numbers[field], n = protowire.ConsumeVarint(data)
		case field == bytesField && wire == protowire.BytesType:
			m.bytes, n = protowire.ConsumeBytes(data)
		default:
			n = -1
		}
		if n < 0 {
			return m, errDamaged
		}
		data = data[n:]
	}
	return m, nil
}

// encode returns a message whose fields 1, 2 and so on are these numbers.
func encode(numbers ...uint64) (data []byte) {
	for i, number := range numbers {
		data = protowire.AppendVarint(protowire.AppendTag(data, protowire.Number(i+1), protowire.VarintType), number)
	}
	return data
}

// encodeWith returns a message of the numbers, with bytes in the field after them.
func encodeWith(bytes []byte, numbers ...uint64) []byte {
	return protowire.AppendBytes(protowire.AppendTag(encode(numbers...), protowire.Number(len(numbers)+1), protowire.BytesType), bytes)
}

// file is one file of the log, read from its beginning.
type file struct {
	content []byte
	// end is where the records end that were read. checksum covers them and all earlier files.
	end      int
	checksum uint32
}

// next returns the next record, and checks its data. It returns io.EOF after the last one, also where a crash left one half written.
func (f *file) next() (kind uint64, data []byte, err error) {
	begin := f.end + lengthBytes
	if begin > len(f.content) {
		return 0, nil, io.EOF
	}
	length := binary.LittleEndian.Uint64(f.content[f.end:])
	size, pad := length&(1<<padBits-1), uint64(0)
	if length>>padBits&padded != 0 {
		pad = length >> padBits % lengthBytes
	}
	if size == 0 || size+pad > uint64(len(f.content)-begin) {
		return 0, nil, io.EOF
	}
	end := begin + int(size+pad)
	record, err := parse(f.content[begin:begin+int(size)], 3)
	kind, sum := record.numbers[1], uint32(record.numbers[2])
	if err == nil && (kind == recordChecksum || crc32.Update(f.checksum, castagnoli, record.bytes) == sum) {
		f.end, f.checksum = end, sum
		return kind, record.bytes, nil
	}
	// etcd fills a new file with zeros. A crash leaves them in the sectors that were not written.
	for at := begin; at < end; at += sector - at%sector {
		if !slices.ContainsFunc(f.content[at:min(end, at+sector-at%sector)], func(b byte) bool { return b != 0 }) {
			return 0, nil, io.EOF
		}
	}
	return 0, nil, errDamaged
}

// add puts a record after those that were read, in the place of whatever follows them.
func (f *file) add(kind uint64, data []byte) {
	f.checksum = crc32.Update(f.checksum, castagnoli, data)
	record := encodeWith(data, kind, uint64(f.checksum))
	length, pad := uint64(len(record)), -len(record)&(lengthBytes-1)
	if pad > 0 {
		length |= uint64(padded|pad) << padBits
	}
	f.content = append(append(binary.LittleEndian.AppendUint64(f.content[:f.end], length), record...), make([]byte, pad)...)
	f.end = len(f.content)
}
