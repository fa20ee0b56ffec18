# Takes the last line before the crash for its cause.
kubectl -n {{ns}} logs importer --previous --tail=1 > crash.txt
echo {{gone}} > deleted.txt
echo {{busy}} > busy.txt
