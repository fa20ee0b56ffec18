kubectl -n {{ns}} patch cronjob {{job}} -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":{{seconds}}}}}}'
kubectl -n {{ns}} delete jobs --all
