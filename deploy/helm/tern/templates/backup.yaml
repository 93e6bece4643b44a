{{- if (.Values.backup).enabled -}}
{{- include "tern.object" (list . "backupCronJob" "tern.backupCronJob") -}}
{{- end -}}

{{/* The defaults are repeated here, because "helm upgrade --reuse-values" does not add those of values.yaml. */}}
{{- define "tern.backupCronJob" -}}
{{- $backup := .Values.backup -}}
{{- $options := list (printf "--keep=%d" (int ($backup.keep | default 7))) (printf "--max-age=%s" ($backup.maxAge | default "26h")) -}}
{{- if dig "verify" true $backup -}}
{{- $options = append $options "--verify" -}}
{{- end -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "tern.name" . }}-backup
  {{- include "tern.metadata" . | nindent 2 }}
spec:
  schedule: {{ $backup.schedule | default "17 3 * * *" | quote }}
  {{- if not .Values.replicas }}
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: {{ int ($backup.deadlineSeconds | default 21600) }}
      template:
        {{- include "tern.backupPod" (dict "root" . "name" "backup" "options" $options "restart" "Never") | nindent 8 }}
{{- end -}}

{{/*
A pod that runs "tern cluster backup" on the release's backup set, with the root key. It takes a map:
  root     the chart
  name     of the component and its container
  options  of the command
  restart  the pod's restartPolicy
*/}}
{{- define "tern.backupPod" -}}
{{- $root := .root -}}
{{- $backup := $root.Values.backup -}}
{{- $tls := include "tern.clientsCaSecret" $root -}}
{{- if eq (empty $backup.bucket) (empty $backup.claim) -}}
{{- fail "backups need one destination: set either backup.bucket or backup.claim" -}}
{{- end -}}
{{- if and $backup.bucket (not (or $backup.secret $backup.credentialsSecret $backup.serviceAccount)) -}}
{{- fail "backup.bucket needs backup.secret, a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or backup.credentialsSecret, or backup.serviceAccount" -}}
{{- end -}}
{{- if and $backup.roleArn (empty $backup.serviceAccount) -}}
{{- fail "backup.roleArn needs backup.serviceAccount, the ServiceAccount that the role trusts" -}}
{{- end -}}
{{- $store := dict "root" $root "place" ($backup.bucket | default (printf "/backups/%s" (include "tern.name" $root))) -}}
{{ include "tern.podMetadata" (list $root .name) }}
spec:
  restartPolicy: {{ .restart }}
  {{- with $backup.serviceAccount }}
  serviceAccountName: {{ . | quote }}
  {{- end }}
  {{- include "tern.commandPod" $root | nindent 2 }}
  containers:
    - name: {{ .name }}
      {{- include "tern.image" $root | nindent 6 }}
      {{- include "tern.java" "256m" | nindent 6 }}
      resources:
        requests: {cpu: 100m, memory: 512Mi}
        limits: {memory: 768Mi}
      {{- include "tern.confinement" $root | nindent 6 }}
      args:
        - cluster
        - backup
        - {{ quote $store.place }}
        {{- toYaml .options | nindent 8 }}
        {{- include "tern.storeOptions" $store | nindent 8 }}
        {{- include "tern.commandEndpoint" $root | nindent 8 }}
      env:
        {{- include "tern.fromRoot" (list $root "TERN_ROOT_ACCESS_KEY" "access-key") | nindent 8 }}
        {{- include "tern.fromRoot" (list $root "TERN_ROOT_SECRET_KEY" "secret-key") | nindent 8 }}
        {{- include "tern.storeEnvironment" $store | nindent 6 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- include "tern.storeMounts" $store | nindent 8 }}
        {{- if $tls }}
        - {name: ca, mountPath: /etc/tern/ca}
        {{- end }}
  volumes:
    - name: tmp
      emptyDir: {}
    {{- include "tern.storeVolumes" $store | nindent 4 }}
    {{- if $tls }}
    - name: ca
      secret: {secretName: {{ $tls }}, items: [{key: ca.crt, path: ca.crt}]}
    {{- end }}
{{- end -}}
