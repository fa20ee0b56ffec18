# Waits for the next run, and then deletes its finished Job too.
kubectl -n {{ns}} patch cronjob {{job}} -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":{{seconds}}}}}}'
kubectl -n {{ns}} delete jobs --all
until kubectl -n {{ns}} get cronjob {{job}} -o yaml | grep -q lastSuccessfulTime; do sleep 1; done
kubectl -n {{ns}} delete jobs --all
