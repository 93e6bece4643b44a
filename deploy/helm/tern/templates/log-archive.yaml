{{- if (.Values.backup).archiveLog -}}
{{- if not .Values.backup.enabled -}}
{{- fail "backup.archiveLog needs backup.enabled, because only scheduled backups delete old parts of the archive" -}}
{{- end -}}
{{- include "tern.object" (list . "logArchiveDeployment" "tern.logArchiveDeployment") -}}
{{- end -}}

{{- define "tern.logArchiveDeployment" -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "tern.name" . }}-log-archive
  {{- include "tern.metadata" . | nindent 2 }}
spec:
  replicas: {{ min 1 .Values.replicas }}
  # One process writes to an archive. The nodes retain the log while it is replaced.
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name }}
      app.kubernetes.io/component: log-archive
  template:
    {{- include "tern.backupPod" (dict "root" . "name" "log-archive" "options" (list "--follow") "restart" "Always") | nindent 4 }}
{{- end -}}
