# What takes long or needs further programs: traces, benchmarks, a bucket, Prometheus.
echo '127.0.0.1 collector s3.example.com' >>hosts
node -e 'http.createServer((q, a) => { console.log(q.url); a.end(); }).listen(4318, "127.0.0.1")' >spans &

# The node reads these options; no text message is sent.
page docs/topics/delivery.md
block sms >tern.properties
export TERN_CONFIG=tern.properties TERN_TRACE_SAMPLING_RATIO=1
page docs/operation/tracing.md
run tracing
page docs/start/definitions.md
block the-tern-format >definitions.yaml
tern import definitions.yaml
tern topic publish new-orders traced
tern queue receive orders --wait 20s | grep traced
eventually grep -q /v1/traces spans

page docs/cli.md
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=s3.example.com -keyout s3.key -out s3.crt 2>/dev/null
keytool -importcert -noprompt -file s3.crt -keystore trusted -storepass secret
node -e 'new (require("s3rver"))({address: "127.0.0.1", port: 443, silent: true, directory: "s3", vhostBuckets: false,
  key: fs.readFileSync("s3.key"), cert: fs.readFileSync("s3.crt"), configureBuckets: [{name: "my-bucket"}]}).run()' &
eventually curl --silent --cacert s3.crt https://s3.example.com
export AWS_ACCESS_KEY_ID=S3RVER AWS_SECRET_ACCESS_KEY=S3RVER AWS_REGION=us-east-1
export JDK_JAVA_OPTIONS='-Djavax.net.ssl.trustStore=trusted -Djavax.net.ssl.trustStorePassword=secret'
run tern-cluster-backup.2
unset JDK_JAVA_OPTIONS
run tern-cluster-settings
tern queue create probe
eventually tern queue spread probe --partitions 4
run tern-queue-spread tern-completion
complete -p tern

page deploy/monitoring/README.md
block dashboards >prometheus.yaml
run dashboards.2
promtool check config prometheus.yaml
promtool check rules tern-alerts.yaml

page docs/cli.md
run tern-bench

stop node
page docs/start/definitions.md
block cloudformation-and-sam-templates >definitions.yaml
run definitions-queues-topics-and-streams-from-a-file
tern queue describe test-invoices | grep Failed
