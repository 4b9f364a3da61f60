// Package policies turns NetworkPolicies into nftables rules, as a network plugin does.
package policies

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// The egress chain runs after a Service's address was translated, and also sees what a pod sends to its own host. The ingress
// chain does not see what a host sends to its own pods, so probes always pass. A pod that is not known yet reaches nothing.
const ruleset = `table inet policies
delete table inet policies
table inet policies {
chain egress {
type filter hook prerouting priority 0; policy drop;
ct state established,related accept
ip saddr != 10.128.0.0/16 accept
ip6 saddr != fd01::/48 accept
icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept
%s
}
chain ingress {
type filter hook forward priority 0; policy drop;
ct state established,related accept
ip daddr != 10.128.0.0/16 accept
ip6 daddr != fd01::/48 accept
%s
}
}
`

type world struct {
	policies   []networkingv1.NetworkPolicy
	pods       []corev1.Pod
	namespaces map[string]labels.Set
	// protocol is that of the pods' PodIP, as nft calls it.
	protocol string
	err      error
}

// Rules returns a script for `nft -f` that replaces the rules of a host.
func Rules(policies []networkingv1.NetworkPolicy, pods []corev1.Pod, namespaces []corev1.Namespace) (string, error) {
	w := &world{policies: policies, namespaces: map[string]labels.Set{}}
	for _, namespace := range namespaces {
		w.namespaces[namespace.Name] = namespace.Labels
	}
	var egress, ingress []string
	for _, protocol := range []string{"ip", "ip6"} {
		w.protocol, w.pods = protocol, onPodNetwork(pods, protocol == "ip6")
		egress = append(egress, w.chain(networkingv1.PolicyTypeEgress, "saddr", "daddr")...)
		ingress = append(ingress, w.chain(networkingv1.PolicyTypeIngress, "daddr", "saddr")...)
	}
	return fmt.Sprintf(ruleset, strings.Join(egress, "\n"), strings.Join(ingress, "\n")), w.err
}

// onPodNetwork returns the pods that have an address of one family, with that address as their PodIP.
func onPodNetwork(pods []corev1.Pod, ipv6 bool) (found []corev1.Pod) {
	for _, pod := range pods {
		if pod.Spec.HostNetwork || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			continue
		}
		for _, address := range pod.Status.PodIPs {
			if strings.Contains(address.IP, ":") == ipv6 {
				pod.Status.PodIP = address.IP
				found = append(found, pod)
			}
		}
	}
	return found
}

// chain returns what is accepted in one direction. own and other name the address fields of the pod and of its peer.
func (w *world) chain(direction networkingv1.PolicyType, own, other string) (lines []string) {
	for _, pod := range w.pods {
		match, isolated := w.protocol+" "+own+" "+pod.Status.PodIP, false
		for _, policy := range w.policies {
			if policy.Namespace != pod.Namespace || !slices.Contains(policy.Spec.PolicyTypes, direction) || !w.selects(&policy.Spec.PodSelector, pod.Labels) {
				continue
			}
			isolated = true
			for _, rule := range rulesOf(policy, direction) {
				for _, peer := range w.peers(rule.To, policy.Namespace, other) {
					for _, port := range w.ports(rule.Ports) {
						lines = append(lines, match+peer+port+" accept")
					}
				}
			}
		}
		if !isolated {
			lines = append(lines, match+" accept")
		}
	}
	slices.Sort(lines)
	return lines
}

// rulesOf returns the rules of either direction in one form.
func rulesOf(policy networkingv1.NetworkPolicy, direction networkingv1.PolicyType) (rules []networkingv1.NetworkPolicyEgressRule) {
	if direction == networkingv1.PolicyTypeEgress {
		return policy.Spec.Egress
	}
	for _, rule := range policy.Spec.Ingress {
		rules = append(rules, networkingv1.NetworkPolicyEgressRule{Ports: rule.Ports, To: rule.From})
	}
	return rules
}

// selects is true for a nil selector.
func (w *world) selects(selector *metav1.LabelSelector, set labels.Set) bool {
	parsed, err := metav1.LabelSelectorAsSelector(cmp.Or(selector, &metav1.LabelSelector{}))
	w.err = errors.Join(w.err, err)
	return err == nil && parsed.Matches(set)
}

func (w *world) peers(peers []networkingv1.NetworkPolicyPeer, namespace, field string) (matches []string) {
	if len(peers) == 0 {
		return []string{""}
	}
	for _, peer := range peers {
		if peer.IPBlock != nil {
			w.err = errors.Join(w.err, errors.New("the lab does not enforce an ipBlock in a NetworkPolicy"))
			continue
		}
		for _, pod := range w.pods {
			if (peer.NamespaceSelector != nil || pod.Namespace == namespace) &&
				w.selects(peer.NamespaceSelector, w.namespaces[pod.Namespace]) && w.selects(peer.PodSelector, pod.Labels) {
				matches = append(matches, " "+w.protocol+" "+field+" "+pod.Status.PodIP)
			}
		}
	}
	return matches
}

func (w *world) ports(ports []networkingv1.NetworkPolicyPort) (matches []string) {
	if len(ports) == 0 {
		return []string{""}
	}
	for _, port := range ports {
		if port.Port == nil || port.Port.IntVal == 0 || port.EndPort != nil {
			w.err = errors.Join(w.err, errors.New("the lab enforces only single port numbers in a NetworkPolicy"))
			continue
		}
		protocol := *cmp.Or(port.Protocol, new(corev1.ProtocolTCP))
		matches = append(matches, fmt.Sprintf(" %s dport %d", strings.ToLower(string(protocol)), port.Port.IntVal))
	}
	return matches
}
