#!/bin/bash
# lab-gather take NAME
#   Writes the etcd part of a must-gather to log/gathers/NAME. Like must-gather, it goes on after a failure.
# lab-gather during NAME COMMAND...
#   Takes NAME-01, NAME-02 and so on until COMMAND succeeds.
# lab-gather expect PATTERN NAME...
#   Fails unless "VERDICT CODE MEMBERS" of each gather's verdict and first finding matches PATTERN.
# lab-gather follow CODE [NAME]
#   Fails unless the running cluster, or a new gather NAME, has a risk with that code. Runs the commands of its remedy. Needs jq.
# lab-gather gone CODE [NAME]
#   Fails if it has such a risk, or if explain cannot tell.
# lab-gather says PATTERN
#   Fails unless the first line of explain matches, for the running cluster and for a gather. log/first-lines.txt has both.
# lab-gather healthy
#   Fails unless explain finds the running cluster healthy.
set -u
gathers=log/gathers

# curl starts much faster than kubectl, so the files of one gather are close in time.
setting() { sed -n "s/^ *$1: //p" "$KUBECONFIG"; }
api=(curl -sSf --noproxy '*' --cacert "$(setting certificate-authority)" --cert "$(setting client-certificate)"
  --key "$(setting client-key)" -H 'Accept: application/yaml, */*')
server=$(setting server)

# save FILE COMMAND... keeps the output, whether or not the command succeeds.
save() {
  mkdir -p "$(dirname "$1")"
  timeout 20 "${@:2}" >"$1" 2>>errors.log
}

# list NAMESPACE GROUP/VERSION RESOURCE... saves lists of objects; an empty namespace is the cluster's scope.
list() {
  local resource prefix=apis/$2 directory=${1:+namespaces/$1}
  [[ $2 != core/* ]] || prefix=api/v1
  for resource in "${@:3}"; do
    save "${directory:-cluster-scoped-resources}/${2%/*}/$resource.yaml" "${api[@]}" "$server/$prefix/${directory:+$directory/}$resource"
  done
}

objects() {
  list '' operator.openshift.io/v1 etcds kubeapiservers
  list '' config.openshift.io/v1 clusteroperators clusterversions infrastructures networks
  list '' core/v1 nodes
  list '' certificates.k8s.io/v1 certificatesigningrequests
  list openshift-machine-api core/v1 events
  list openshift-etcd core/v1 pods configmaps secrets events
  sed -i -E 's/^( +[^ ]+\.key): .*/\1: ""/' namespaces/openshift-etcd/core/secrets.yaml
  list openshift-etcd policy/v1 poddisruptionbudgets
  list openshift-machine-api machine.openshift.io/v1beta1 machines
  list openshift-machine-api machine.openshift.io/v1 controlplanemachinesets
  if "${api[@]}" "$server/apis/cluster.x-k8s.io" 2>/dev/null | grep -q APIGroup; then
    list openshift-cluster-api cluster.x-k8s.io/v1beta2 machines
  fi
  list openshift-etcd-operator core/v1 pods
  list openshift-kube-apiserver core/v1 configmaps
  list openshift-apiserver core/v1 configmaps
  list openshift-apiserver core/v1 pods
  list openshift-oauth-apiserver core/v1 pods
  list kube-system core/v1 configmaps
}

# etcd_info ENDPOINTS asks the members of the member list, or else those endpoints.
etcd_info() {
  local listed command
  listed=$(ETCDCTL_ENDPOINTS=$1 etcdctl member list 2>>errors.log | awk -F', ' '$5 {print $5}' | paste -sd,)
  for command in member_list endpoint_status endpoint_health alarm_list; do
    ETCDCTL_ENDPOINTS=${listed:-$1} save "etcd_info/$command.json" etcdctl "${command%_*}" "${command#*_}" -w json &
  done
  wait
}

take() (
  rm -rf "${gathers:?}/$1" && mkdir -p "$gathers/$1" && cd "$gathers/$1" || exit
  date -u '+%F %T.%N +0000 UTC' >timestamp
  url=$server/api/v1/namespaces/openshift-etcd/pods
  pods=$("${api[@]}" "$url?labelSelector=app=etcd") || exit
  etcd_info "$(sed -n 's|^    podIP: \(.*\)|https://\1:2379|p' <<<"$pods" | paste -sd,)" &
  objects
  while read -r pod; do
    logs=namespaces/openshift-etcd/pods/$pod/etcd/etcd/logs
    save "$logs/current.log" "${api[@]}" "$url/$pod/log?container=etcd&timestamps=true" &
    save "$logs/previous.log" "${api[@]}" "$url/$pod/log?container=etcd&timestamps=true&previous=true" &
  done < <(sed -n 's/^    name: //p' <<<"$pods")
  save monitoring/prometheus/rules.json curl -sf --noproxy '*' http://127.0.0.1:9090/api/v1/rules || rm -r monitoring
  wait
  date -u '+%F %T.%N +0000 UTC' >>timestamp
)

during() {
  local n=0
  until ((n > 0)) && "${@:2}" >/dev/null 2>&1; do
    n=$((n + 1))
    take "$1-$(printf %02d "$n")"
    sleep 5
  done
}

# first FIELD prints the first value of a field in the JSON on standard input.
first() { grep -oE "\"$1\":(\"[^\"]*\"|\[[^]]*\])" | head -1 | cut -d: -f2 | tr -d '"[]'; }

expect() {
  local name directory diagnosis said status=0
  for name in "${@:2}"; do
    for directory in "$gathers"/$name; do
      diagnosis=$(cluster-etcd-operator explain --from-dir "$directory" -o json | tr -d ' \n' | grep -o '"diagnosis":.*')
      said="$(first verdict <<<"$diagnosis") $(first code <<<"$diagnosis") $(first members <<<"$diagnosis")"
      [[ $said =~ ^$1 ]] || { echo "$directory: got \"$said\", want \"$1\"" && status=1; }
    done
  done
  return $status
}

# query FILTER CODE [NAME] prints what a jq filter makes of the diagnosis. In it, risks are those with that code.
query() {
  local from=()
  [[ -z ${3:-} ]] || { take "$3" && from=(--from-dir "$gathers/$3"); } || return
  oc etcd explain "${from[@]}" -o json |
    jq -er --arg code "$2" 'def risks: [.findings[] | select(.code == $code and .severity != "Info")]; .diagnosis | '"$1" ||
    { oc etcd explain "${from[@]}" >&2; return 1; }
}

gone() { query 'risks == [] and .verdict != "CannotTell"' "$@"; }

follow() {
  local remedy command
  remedy=$(query 'risks[0].remedy' "$@") || return
  echo "$1: $remedy" >>log/remedies.txt
  # shellcheck disable=SC2016 # The backticks are text.
  while read -r command; do
    # The lab's hosts have neither debug pods nor ssh, and no journal.
    command=$(sed -E 's/^oc debug node\/(\S+) -- chroot \/host|^ssh core@(\S+)/lab-ssh \1\2/; s/journalctl /true /' <<<"$command")
    bash -c "$command" </dev/null >>log/remedies.txt || return
  done < <(grep -o '`[^`]*`' <<<"$remedy" | tr -d '`')
}

first_line() { oc-etcd explain "${@:2}" | sed -n 1p | tee -a /dev/stderr | grep -E -e "$1" >>log/first-lines.txt; }

says() { first_line "$1" && take says && first_line "$1" --from-dir "$gathers/says"; }

healthy() { oc etcd explain --exit-code; }

case ${1:-} in
take | during | expect | follow | gone | says | healthy) "$@" ;;
*) sed -n '2,13s/^# //p' "$0" >&2 && exit 2 ;;
esac
