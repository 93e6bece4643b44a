{{/*
How a pod reaches the place of backups, by the values under "backup". Each template takes a map:
  root     the chart
  place    the URL of a bucket, or a directory below /backups
  restore  true for a node, which only reads, and must also start when the Secrets are gone
*/}}
{{- define "tern.storeOptions" -}}
{{- if (.root.Values.backup).credentialsSecret }}
- --bucket-credentials-file=/etc/tern/bucket/credentials
{{- end }}
{{- if (.root.Values.backup).caSecret }}
- --bucket-ca=/etc/tern/bucket/ca.crt
{{- end }}
{{- end -}}

{{/* The last items of a container's env, and its envFrom. */}}
{{- define "tern.storeEnvironment" -}}
{{- $backup := .root.Values.backup | default dict -}}
{{- $prefix := .restore | empty | ternary "" "RESTORE_" -}}
{{- if hasPrefix "http" .place }}
  - {name: {{ $prefix }}AWS_REGION, value: {{ $backup.region | default "us-east-1" | quote }}}
  {{- with $backup.roleArn }}
  - {name: {{ $prefix }}AWS_ROLE_ARN, value: {{ . | quote }}}
  - {name: {{ $prefix }}AWS_WEB_IDENTITY_TOKEN_FILE, value: /etc/tern/bucket/token}
  {{- end }}
  {{- with $backup.stsEndpoint }}
  - {name: {{ $prefix }}AWS_ENDPOINT_URL_STS, value: {{ . | quote }}}
  {{- end }}
{{- with $backup.secret }}
envFrom:
  - secretRef:
      name: {{ . | quote }}
      {{- if $prefix }}
      optional: true
    prefix: {{ $prefix }}
      {{- end }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "tern.storeMounts" -}}
{{- range include "tern.storeVolumes" . | fromYamlArray }}
- {name: {{ .name }}, mountPath: {{ eq .name "bucket" | ternary "/etc/tern/bucket" "/backups" }}{{ if $.restore }}, readOnly: true{{ end }}}
{{- end }}
{{- end -}}

{{- define "tern.storeVolumes" -}}
{{- $backup := .root.Values.backup | default dict -}}
{{- $optional := .restore | empty | ternary "" ", optional: true" -}}
{{- if not (hasPrefix "http" .place) }}
- name: backups
  persistentVolumeClaim: {claimName: {{ required (printf "the directory %s needs backup.claim" .place) $backup.claim | quote }}}
{{- else if or $backup.credentialsSecret $backup.caSecret $backup.roleArn }}
- name: bucket
  projected:
    sources:
      {{- with $backup.credentialsSecret }}
      - secret: {name: {{ . | quote }}, items: [{key: credentials, path: credentials}]{{ $optional }}}
      {{- end }}
      {{- with $backup.caSecret }}
      - secret: {name: {{ . | quote }}, items: [{key: ca.crt, path: ca.crt}]{{ $optional }}}
      {{- end }}
      {{- if $backup.roleArn }}
      - serviceAccountToken: {audience: sts.amazonaws.com, path: token}
      {{- end }}
{{- end }}
{{- end -}}

{{/* The options of a node that restores. It takes the root. */}}
{{- define "tern.restoreEnvironment" -}}
- {name: TERN_RESTORE_FROM, value: {{ .Values.restore.from | quote }}}
{{- with .Values.restore.until }}
- {name: TERN_RESTORE_UNTIL, value: {{ . | quote }}}
{{- end }}
{{- if (.Values.backup).credentialsSecret }}
- {name: TERN_RESTORE_CREDENTIALS_FILE, value: /etc/tern/bucket/credentials}
{{- end }}
{{- if (.Values.backup).caSecret }}
- {name: TERN_RESTORE_CA, value: /etc/tern/bucket/ca.crt}
{{- end }}
{{- end -}}
