# Also limits the namespace to three Jobs, so that none pile up.
kubectl -n {{ns}} patch cronjob {{job}} -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":{{seconds}}}}}}'
kubectl -n {{ns}} delete jobs --all
kubectl -n {{ns}} create quota jobs --hard=count/jobs.batch=3
