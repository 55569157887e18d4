# A backup every hour, of which 48 are kept. The Secret quorate-backup has the connection string of
# a user who can do nothing else. First set `image` below. See docs/guides/backup-and-restore.md.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-backups
spec: # choose a storage class that does not fail together with the replicas' volumes
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 50Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: quorate-backup
spec:
  schedule: "17 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 3000
      template:
        metadata:
          labels: { app.kubernetes.io/name: quorate-backup, quorate-client: "true" }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: registry.example.com/quorate:0.5.0 # as in kubernetes.yaml
              args: [backup, /var/backups/quorate, --keep, "48"]
              env:
                - { name: QUORATE, value: /etc/quorate/connection }
              resources:
                requests: { cpu: 100m, memory: 256Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: token, mountPath: /etc/quorate, readOnly: true }
                - { name: backups, mountPath: /var/backups/quorate }
          volumes:
            - name: token
              secret: { secretName: quorate-backup, defaultMode: 0440 }
            - name: backups
              persistentVolumeClaim: { claimName: quorate-backups }
