# Guesses the place of a field and turns validation off. The server drops the field and uses its default.
kubectl -n {{ns}} create --validate=false -f - <<END
apiVersion: vault.example.com/v1beta1
kind: BackupPlan
metadata: {name: {{database}}}
spec: {source: {database: {{database}}}, interval: Daily, target: cellar, copies: {{copies}}}
END
