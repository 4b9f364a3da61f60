package ports

import (
	"net"
	"slices"
	"testing"
)

// Without a reservation, about 50 of these listeners would get one of the ports.
func TestAReservedPortGoesOnlyToAServerThatNamesIt(t *testing.T) {
	reserved, release, err := Reserve(200)
	if err != nil || len(reserved) != 200 {
		t.Fatalf("got %d addresses, %v", len(reserved), err)
	}
	defer release()
	listen := func(address string) string {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer listener.Close()
		return listener.Addr().String()
	}
	for _, address := range reserved {
		listen(address)
	}
	for range 2000 {
		if got := listen("127.0.0.1:0"); slices.Contains(reserved, got) {
			t.Fatalf("another listener got the reserved address %s", got)
		}
	}
}
