module kubeloop.dev/tools/benchmarking

go 1.19
