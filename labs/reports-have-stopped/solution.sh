kubectl -n {{ns}} get cronjobs,jobs
# A deadline ends future Jobs that hang.
kubectl -n {{ns}} patch cronjob {{job}} -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":{{seconds}}}}}}'
# The Job that hangs now has the old template, and blocks the next ones.
kubectl -n {{ns}} delete jobs --all
