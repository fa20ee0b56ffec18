module kubeloop.dev/tools/benchmarking

go 1.27.0
