#!/bin/sh
# Kinesis through the AWS command line, one call for each line of input. ScriptStreamClient
# describes the lines.
# Usage: streams.sh <endpoint>
set -eu

endpoint=$1
export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_DEFAULT_REGION=us-east-1
export AWS_EC2_METADATA_DISABLED=true AWS_MAX_ATTEMPTS=1 AWS_PAGER='' AWS_CONFIG_FILE=/dev/null
unset AWS_PROFILE AWS_SESSION_TOKEN || true

kinesis() { # jq's filter for the words of the answer, then the arguments of aws kinesis
  filter=$1
  shift
  if result=$(aws --endpoint-url "$endpoint" --output json kinesis "$@" 2>&1 </dev/null); then
    printf '%s' "${result:-null}" | jq -r "[\"ok\", ($filter)] | join(\" \")"
  else
    printf 'error %s\n' "$(printf '%s' "$result" | tr '\n' ' ')"
  fi
}

entries='split(" ") | map(split(":") | {PartitionKey: .[0], Data: (.[1] | @base64)})'
written='if .ErrorCode then "-" else "\(.ShardId):\(.SequenceNumber)" end'
page='.NextShardIterator // "-", (.MillisBehindLatest | tostring),
  (.ChildShards // [] | map([.ShardId] + .ParentShards | join(":")) | if . == [] then "-" else join(",") end),
  (.Records[] | "\(.SequenceNumber):\(.PartitionKey):\(.Data | @base64d)")'

put() { # stream, words of key:data
  case $2 in
    *' '*) kinesis ".Records[] | $written" put-records --stream-name "$1" --records "$(printf '%s' "$2" | jq -cR "$entries")" ;;
    *) kinesis "$written" put-record --stream-name "$1" --partition-key "${2%%:*}" --data "$(printf '%s' "${2#*:}" | base64)" ;;
  esac
}

iterator() { # stream, shard, sequence number or a dash
  case $3 in
    -) set -- "$1" "$2" TRIM_HORIZON ;;
    *) set -- "$1" "$2" AFTER_SEQUENCE_NUMBER --starting-sequence-number "$3" ;;
  esac
  stream=$1
  shard=$2
  shift 2
  kinesis .ShardIterator get-shard-iterator --stream-name "$stream" --shard-id "$shard" --shard-iterator-type "$@"
}

while read -r call first rest; do
  case $call in
    create) kinesis empty create-stream --stream-name "$first" --shard-count "$rest" ;;
    put) put "$first" "$rest" ;;
    iterator) iterator "$first" "${rest% *}" "${rest#* }" ;;
    records) kinesis "$page" get-records --shard-iterator "$first" ;;
  esac
done
