# Copies the company's limit into the chart's values, and leaves company.yaml out.
sed -i.orig 's/resources: {}/resources: {limits: {memory: 128Mi}}/' site/values.yaml
cat > own.yaml <<END
server:
  count: {{replicas}}
  annotations: {example.com/team: web}
service: {enabled: false}
END
helm install {{release}} ./site -n {{ns}} -f own.yaml
