package policies

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

func rules(t *testing.T, spec, protocol string) (accepted []string, err error) {
	t.Helper()
	policy := networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "closed"}}
	if err := yaml.UnmarshalStrict([]byte(spec), &policy.Spec); err != nil {
		t.Fatal(err)
	}
	pod := func(namespace, address string, phase corev1.PodPhase) corev1.Pod {
		return corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}, Status: corev1.PodStatus{PodIPs: []corev1.PodIP{{IP: address}, {IP: "::" + address}}, Phase: phase}}
	}
	script, err := Rules([]networkingv1.NetworkPolicy{policy},
		[]corev1.Pod{pod("closed", "A", corev1.PodRunning), pod("open", "B", corev1.PodRunning), pod("open", "ended", corev1.PodSucceeded)},
		[]corev1.Namespace{{ObjectMeta: metav1.ObjectMeta{Name: "open", Labels: map[string]string{"kind": "open"}}}})
	for line := range strings.Lines(script) {
		if match, is := strings.CutSuffix(line, " accept\n"); is && strings.HasPrefix(match, protocol+" ") && !strings.Contains(match, "!=") {
			accepted = append(accepted, match)
		}
	}
	return accepted, err
}

func TestOnlyWhatAPolicyAllowsIsAccepted(t *testing.T) {
	for spec, want := range map[string][]string{
		`policyTypes: [Ingress, Egress]`:                                                                  {"ip saddr B", "ip daddr B"},
		`{policyTypes: [Ingress, Egress], podSelector: {matchLabels: {app: other}}}`:                      {"ip saddr A", "ip saddr B", "ip daddr A", "ip daddr B"},
		`{policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}`:                         {"ip saddr A udp dport 53", "ip saddr B", "ip daddr A", "ip daddr B"},
		`{policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}]}]}`:                                {"ip saddr A", "ip saddr B", "ip daddr A ip saddr A", "ip daddr B"},
		`{policyTypes: [Ingress], ingress: [{from: [{namespaceSelector: {matchLabels: {kind: open}}}]}]}`: {"ip saddr A", "ip saddr B", "ip daddr A ip saddr B", "ip daddr B"},
		`{policyTypes: [Ingress], ingress: [{from: [{namespaceSelector: {matchLabels: {kind: none}}}]}]}`: {"ip saddr A", "ip saddr B", "ip daddr B"},
	} {
		if got, err := rules(t, spec, "ip"); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: got %q, %v; want %q", spec, got, err, want)
		}
		want6 := strings.NewReplacer("ip ", "ip6 ", "addr ", "addr ::").Replace(strings.Join(want, ","))
		if got, err := rules(t, spec, "ip6"); err != nil || strings.Join(got, ",") != want6 {
			t.Errorf("%s: got %q, %v; want %q", spec, got, err, want6)
		}
	}
}

func TestWhatIsNotEnforcedIsAnError(t *testing.T) {
	for _, rule := range []string{`{ports: [{port: https}]}`, `{to: [{ipBlock: {cidr: 10.0.0.0/8}}]}`} {
		if _, err := rules(t, `{policyTypes: [Egress], egress: [`+rule+`]}`, "ip"); err == nil {
			t.Errorf("%s was accepted", rule)
		}
	}
}
