# The backup of one node becomes three that find each other by a name; a fourth takes the place of the first.
export TERN_ACCESS=open
tern serve --partitions 1
tern queue create orders
tern queue send orders 'one tea, please'
source "$root/chaos-tests/end-to-end/src/test/pages/machines.bash"
page docs/security/tls.md
run a-shared-secret
tern cluster backup /var/backups/tern/monday --endpoint localhost:9328
stop node
named() { for i; do echo "10.0.$i.5 n$i.tern-nodes tern-nodes" >>hosts; done; }
named 1 2 3

page docs/operation/disaster-recovery.md
run restore-a-backup
mv /var/lib/tern/* n1
for each in n2 n3; do tern cluster restore /var/backups/tern/monday --data $each --node-id $each; done
page docs/operation/cluster.md
terminal=n1
run start-a-cluster-with-dns-discovery
like n2 start-a-cluster-with-dns-discovery
like n3 start-a-cluster-with-dns-discovery
ready
page docs/cli.md
stop n1
terminal=n1
run tern-serve.3
ready
named 4
like n4 start-a-cluster-with-dns-discovery
eventually curl --fail --silent http://10.0.4.5:9325/health/ready
export TERN_ENDPOINT=10.0.2.5:9328
run tern-cluster-remove.2 tern-cluster-add tern-cluster-remove
tern queue receive orders | grep 'one tea, please'
