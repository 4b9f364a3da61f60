package facts

// Transfer is what a host has of the cluster's database (rule R5.3).
type Transfer struct {
	// ReceivedBytes of the leader's snapshot have arrived in so many Seconds. Both are 0 unless it is still arriving.
	ReceivedBytes int64 `json:"receivedBytes,omitempty"`
	Seconds       int64 `json:"seconds,omitempty"`
	// StoredBytes is the size of the member's own database.
	StoredBytes int64 `json:"storedBytes,omitempty"`
}

// Receiving reports whether a snapshot is arriving.
func (t Transfer) Receiving() bool { return t.ReceivedBytes > 0 }
