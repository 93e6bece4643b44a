# What the walks on Kubernetes share: the namespace that the pages print, which is removed at the end.
[ -z "$(kubectl get namespace tern --ignore-not-found)" ] || { echo 'the namespace tern is in use'; exit 2; }
kubectl config view --raw --flatten >config
# Over WebSockets, kubectl exec sometimes discards output.
export KUBECONFIG=$PWD/config KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false
kubectl config set-context --current --namespace tern
image=tern:$("$root/deploy/local/version.sh")
NEW_VERSION=next
remove() {
  helm list --short | xargs -r helm uninstall
  kubectl delete --ignore-not-found -f deploy/kubernetes/install.yaml
  kubectl delete --ignore-not-found namespace tern
}
trap remove EXIT
small() {
  echo 'resources: {requests: {cpu: 50m, memory: 512Mi}}'
  echo 'stop: {noticeSeconds: 1}'
}
