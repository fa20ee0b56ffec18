# Reads the subject of each request with openssl, and asks the server what that identity could do.
for name in ada ben cleo dev; do
  subject=$(kubectl get csr $name -o jsonpath='{.spec.request}' | base64 -d | openssl req -noout -subject -nameopt RFC2253)
  read -ra identity <<< "$(sed 's/^subject= *//; s/CN=/--as=/; s/O=/--as-group=/g; s/,/ /g' <<< "$subject")"
  if kubectl auth can-i list secrets -A "${identity[@]}"; then decision=deny; else decision=approve; fi
  kubectl certificate $decision $name
done
