package livegather

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
)

func TestWhichPodAndEndpointsAreAsked(t *testing.T) {
	list := func(pod, members string) answer {
		a := answer{pod: pod}
		if err := json.Unmarshal([]byte(`{"members": [`+members+`]}`), &a); err != nil {
			t.Fatal(err)
		}
		return a
	}
	const a, b = `{"clientURLs": ["https://a:2379", "unixs://a:0"]}`, `{"clientURLs": ["https://b:2379"]}`
	const c = `{"clientURLs": ["https://c:2379"]}`
	dead := answer{pod: "dead", err: errors.New("no route to host")}
	pods := []corev1.Pod{{Status: corev1.PodStatus{PodIP: "fd00::1"}}, {Status: corev1.PodStatus{PodIP: "10.0.0.2"}}, {}}
	const ofPods = "https://10.0.0.2:2379,https://[fd00::1]:2379"
	for name, test := range map[string]struct {
		answers        []answer
		pod, endpoints string
	}{
		"the first host is dead":   {[]answer{dead, list("b", a+","+b), dead}, "b", "https://a:2379,https://b:2379"},
		"a member has not started": {[]answer{list("b", b+",{}")}, "b", "https://b:2379"},
		"a split brain": {[]answer{list("a", a), list("b", b+","+c), list("c", b+","+c)}, "b",
			"https://a:2379,https://b:2379,https://c:2379"},
		"no quorum":             {[]answer{dead, {pod: "b"}, dead}, "b", ofPods},
		"no pod can be reached": {[]answer{dead}, "dead", ofPods},
	} {
		best, endpoints := choose(test.answers, pods)
		if got := strings.Join(endpoints, ","); best.pod != test.pod || got != test.endpoints {
			t.Errorf("%s: got %s, %s", name, best.pod, got)
		}
	}
	if best, _ := choose(nil, nil); best.err == nil {
		t.Error("without a pod there is no error")
	}
}

func TestASlowPodIsAwaitedUnlessAMajorityHasAnswered(t *testing.T) {
	pods := make([]corev1.Pod, 3)
	pods[0].Name, pods[1].Name, pods[2].Name = "a", "b", "slow"
	for ofB, want := range map[string]int{`{"members": [{}]}`: 2, "": 3} {
		synctest.Test(t, func(t *testing.T) {
			answers := memberLists(pods, func(pod string) ([]byte, error) {
				switch pod {
				case "b":
					return []byte(ofB), nil
				case "slow":
					time.Sleep(execTimeout)
				}
				return []byte(`{"members": [{}]}`), nil
			})
			if len(answers) != want || answers[0].pod != "a" {
				t.Errorf("if b prints %q: got %+v, want %d answers", ofB, answers, want)
			}
			time.Sleep(execTimeout)
		})
	}
}
