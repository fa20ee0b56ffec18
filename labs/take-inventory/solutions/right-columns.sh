# Uses columns and text tools, with other separators and another order.
kubectl -n {{ns}} get pods -l app={{app}} -o wide --no-headers | awk '{print $6}' | sort -r > ips.txt
kubectl -n {{ns}} get pods --no-headers -o 'custom-columns=IMAGES:.spec.containers[*].image' > images.txt
printf '{\n  "tier": "data",\n  "team": "{{ns}}",\n  "app": "cache"\n}\n' > labels.json
kubectl -n {{ns}} get secret partner -o yaml | awk '$1 == "token:" {print $2}' | base64 -d > token.txt
echo >> token.txt
