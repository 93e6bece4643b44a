#!/bin/bash
# Enforces the ingress rules of NetworkPolicies between the pods of the test cluster. inside.sh starts this in the state folder.
# It supports matchLabels, and ports by name or number. Other selectors are an error, and egress is not restricted.
set -euo pipefail
[[ -f kubeconfig && $PPID = 1 ]] || { echo "Use cluster.sh up." >&2 && exit 2; }

# shellcheck disable=SC2016 # the variables are jq's
rules='
  map(.items) as [$policies, $all, $namespaces]
  | [$all[] | select(.status.phase | IN("Pending", "Running"))] as $pods
  | def matches($selector):
      if $selector.matchExpressions then error("matchExpressions is not supported")
      else (.metadata.labels // {}) | . + $selector.matchLabels == . end;
    def pods($namespace; $selector): $pods[] | select(.metadata.namespace == $namespace and matches($selector));
    def address: .status.podIPs[]?.ip | select(contains(":") == ($tool == "ip6tables"));
    def sources($own):
      if .ipBlock then error("ipBlock is not supported") else . end
      | .namespaceSelector as $selector
      | pods(if $selector then $namespaces[] | select(matches($selector)).metadata.name else $own end; .podSelector)
      | "-s \(address)";
    def ports($pod):
      .port as $port
      | "-p \(.protocol) --dport \($port | numbers // ($pod.spec.containers[].ports[]? | select(.name == $port).containerPort))";
    def each_or_any(condition): if length == 0 then "" else .[] | condition end;
    [$policies[] | select(.spec.policyTypes | index("Ingress")) | {spec, pod: pods(.metadata.namespace; .spec.podSelector)}] as $isolated
  | "*mangle", ":POLICIES -", "-A POLICIES -m conntrack ! --ctstate NEW -j RETURN",
    ($isolated[] | .pod as $pod | .spec.ingress[]?
      | "-A POLICIES -d \($pod | address) \(.from | each_or_any(sources($pod.metadata.namespace))) \(.ports | each_or_any(ports($pod))) -j RETURN"),
    ($isolated[] | "-A POLICIES -d \(.pod | address) -j DROP"),
    "COMMIT"'

for tool in iptables ip6tables; do
  echo 1 >/proc/sys/net/bridge/bridge-nf-call-$tool
  $tool --wait -t mangle -N POLICIES
  $tool --wait -t mangle -A FORWARD -j POLICIES
done
applied=
while sleep 1; do
  curl --silent --fail --cacert ca.crt --cert tls.crt --key tls.key \
    https://10.244.0.1:6443/{apis/networking.k8s.io/v1/networkpolicies,api/v1/pods,api/v1/namespaces}'?pretty=true' >policies.json || continue
  # The version of a list changes even if none of its items does.
  current=$(grep -v '"resourceVersion"' policies.json | cksum)
  [ "$current" != "$applied" ] || continue
  for tool in iptables ip6tables; do
    jq --raw-output --slurp --arg tool $tool "$rules" policies.json | $tool-restore --wait --noflush || continue 2
  done
  applied=$current
done
