// What Linux says about this machine and its processes.
package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// procField finds the line "key: value" in a file of /proc.
func procField(file, key string) (string, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	for _, line := range strings.Split(string(text), "\n") {
		if name, value, _ := strings.Cut(line, ":"); strings.TrimSpace(name) == key {
			return strings.TrimSpace(value), nil
		}
	}
	return "", fmt.Errorf("%s has no %s", file, key)
}

func procBytes(file, key string) (float64, error) {
	value, err := procField(file, key)
	if err != nil {
		return 0, err
	}
	kibibytes, err := strconv.ParseFloat(strings.TrimSuffix(value, " kB"), 64)
	return kibibytes * 1024, err
}

func pssOf(pid int) (float64, error) {
	return procBytes(fmt.Sprintf("/proc/%d/smaps_rollup", pid), "Pss")
}

// peakOf is the most memory that was ever resident. It fails once the process has ended.
func peakOf(pid int) (float64, error) { return procBytes(fmt.Sprintf("/proc/%d/status", pid), "VmHWM") }

// cpuOf reads the clock of clock_getcpuclockid(3). It counts the same nanoseconds as schedstat, but for all threads,
// including those that have ended.
func cpuOf(pid int) (float64, error) {
	const cpuClockSched = 2
	var now syscall.Timespec
	clock := uintptr(^pid<<3 | cpuClockSched)
	if _, _, errno := syscall.Syscall(syscall.SYS_CLOCK_GETTIME, clock, uintptr(unsafe.Pointer(&now)), 0); errno != 0 {
		return 0, errno
	}
	return time.Duration(now.Nano()).Seconds(), nil
}

func hardware() string {
	model, err := procField("/proc/cpuinfo", "model name")
	if err != nil {
		model = runtime.GOARCH
	}
	memory, _ := procBytes("/proc/meminfo", "MemTotal")
	kernel, _ := os.ReadFile("/proc/sys/kernel/osrelease")
	text := fmt.Sprintf("%s, %d cores, %.0f GB, Linux %s", model, runtime.NumCPU(), memory/1e9,
		strings.TrimSpace(string(kernel)))
	out, _ := exec.Command("df", "--output=fstype", os.TempDir()).Output()
	if words := strings.Fields(string(out)); len(words) == 2 {
		text += ", data on " + words[1] // on tmpfs, fsync costs nothing
	}
	return text
}

// freePorts finds different ports of 127.0.0.1 on which nobody listens.
func freePorts(count int) (ports []string, err error) {
	for len(ports) < count {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer listener.Close()
		ports = append(ports, strconv.Itoa(listener.Addr().(*net.TCPAddr).Port))
	}
	return ports, nil
}
