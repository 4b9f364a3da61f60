package history

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// MonitoringFile is beside a recording that was closed.
const MonitoringFile = "monitoring.json"

// ScrapeInterval is the time between two points of a Series.
const ScrapeInterval = 5 * time.Second

// Monitoring is what Prometheus knew at the end of a run.
type Monitoring struct {
	// Absent says why no Prometheus ran, Problem what went wrong with one that did.
	Absent  string `json:"absent,omitempty"`
	Problem string `json:"problem,omitempty"`
	// Metrics has an entry for each name that rules and panels use, and for ALERTS.
	Metrics map[string][]Series `json:"metrics,omitempty"`
	// Rows are those of the dashboard.
	Rows []Row `json:"rows,omitempty"`
}

// Write puts it beside the recording in folder.
func (m Monitoring) Write(folder string) error {
	data, err := json.Marshal(m)
	if err == nil {
		err = os.WriteFile(filepath.Join(folder, MonitoringFile), data, 0o644)
	}
	if err != nil {
		return fmt.Errorf("keep what Prometheus knew: %w", err)
	}
	return nil
}

func (r *Recording) readMonitoring(folder string) error {
	data, err := os.ReadFile(filepath.Join(folder, MonitoringFile))
	if err == nil {
		err = json.Unmarshal(data, &r.Monitoring)
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("read what Prometheus knew: %w", err)
	}
	return nil
}

// Series has no point where Prometheus had no number.
type Series struct {
	Labels map[string]string `json:"labels"`
	Points []Point           `json:"points"`
}

// Point is a value at a multiple of ScrapeInterval from the start of the recording.
type Point struct {
	At    time.Duration `json:"t"`
	Value float64       `json:"v"`
}

// Spans cuts the points where some are missing.
func (s Series) Spans() [][]Point {
	var spans [][]Point
	begin := 0
	for i, p := range s.Points {
		if i+1 == len(s.Points) || s.Points[i+1].At-p.At > ScrapeInterval {
			spans, begin = append(spans, s.Points[begin:i+1]), i+1
		}
	}
	return spans
}

// Row is a row of the dashboard, in the console's format.
type Row struct {
	Title  string
	Panels []Panel
}

// Panel is a graph, a singlestat or a table.
type Panel struct {
	Type, Title string
	// Span is its width, in twelfths.
	Span      int
	Decimals  int
	ValueMaps []struct{ Value, Text string }
	YAxes     []struct{ Format string }
	Styles    []Column
	Targets   []Query
}

// Column shows a label, or with Pattern "Value #A" the value of Query A.
type Column struct {
	Alias, Pattern string
	Decimals       int
}

// Query is a question of a Panel, with the answer of Prometheus.
type Query struct {
	Expr, RefID, LegendFormat string
	Answer                    []Series
}
