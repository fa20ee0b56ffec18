# Limits how late a run may start, and not how long it may take.
kubectl -n {{ns}} patch cronjob {{job}} -p '{"spec":{"startingDeadlineSeconds":{{seconds}}}}'
kubectl -n {{ns}} delete jobs --all
