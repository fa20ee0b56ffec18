// The temporary folder and the processes of one turn: starts them, reads what they use, and removes them.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"
)

type process struct {
	name string
	pid  int
	log  string
}

type trial struct {
	ctx       context.Context // ends with the first failure
	cancel    context.CancelFunc
	folder    string
	maxMemory float64
	cleanups  []func()

	mutex     sync.Mutex
	processes []process // those that are measured, and must stay alive
	failure   error
}

func runTrial(ctx context.Context, timeout time.Duration, maxMemory float64,
	measure func(*trial) ([]sample, error)) ([]sample, error) {
	if maxMemory == 0 {
		available, err := procBytes("/proc/meminfo", "MemAvailable")
		if err != nil {
			return nil, err
		}
		maxMemory = 0.8 * available
	}
	folder, err := os.MkdirTemp("", "kubeloop-benchmark-")
	if err == nil {
		folder, err = filepath.Abs(folder)
	}
	if err != nil {
		return nil, err
	}
	t := &trial{folder: folder, maxMemory: maxMemory}
	t.ctx, t.cancel = context.WithTimeout(ctx, timeout)
	defer t.close()
	go func() {
		for t.sleep(250*time.Millisecond) == nil {
			t.checkProcesses()
		}
	}()
	samples, err := measure(t)
	t.checkProcesses() // a process that has died explains an error better than the broken connection does
	switch {
	case ctx.Err() != nil:
		return nil, errors.New("interrupted")
	case errors.Is(t.ctx.Err(), context.DeadlineExceeded):
		return nil, fmt.Errorf("not done within the --timeout of %v: %v", timeout, err)
	}
	return samples, t.fail(err)
}

func (t *trial) close() {
	t.cancel()
	for i := len(t.cleanups) - 1; i >= 0; i-- {
		t.cleanups[i]()
	}
	if err := os.RemoveAll(t.folder); err != nil {
		fmt.Fprintln(os.Stderr, "benchmark:", err)
	}
}

// fail ends the trial, unless err is nil. It returns the first failure.
func (t *trial) fail(err error) error {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.failure == nil && err != nil {
		t.failure = err
		t.cancel()
	}
	return t.failure
}

func (t *trial) checkProcesses() {
	peaks, err := t.read(peakOf)
	t.fail(err)
	t.checkMemory(sum(peaks))
}

func (t *trial) checkMemory(used float64) {
	if used > t.maxMemory {
		t.fail(fmt.Errorf("it takes more than the --max-memory of %s GB", digits(t.maxMemory/1e9)))
	}
}

func (t *trial) sleep(duration time.Duration) error {
	select {
	case <-t.ctx.Done():
	case <-time.After(duration):
	}
	return t.ctx.Err()
}

func (t *trial) path(name string) string { return filepath.Join(t.folder, name) }

// command prepares a program that sees nothing of the user's files or settings, and does not get the user's Ctrl-C.
func (t *trial) command(program string, arguments ...string) *exec.Cmd {
	command := exec.Command(program, arguments...)
	command.Dir = t.folder
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + t.folder, "TMPDIR=" + t.folder,
		"KUBELOOP_HOME=" + t.path("clusters"), "KUBECONFIG=" + t.path("kubeconfig")}
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	return command
}

// A child is a program that was started, and that gets a signal when the trial closes.
type child struct {
	process
	ended chan struct{}
	state *os.ProcessState // once it has ended
}

func (t *trial) spawn(name string, stop syscall.Signal, program string, arguments ...string) (*child, error) {
	log, err := os.Create(t.path(name + ".log"))
	if err != nil {
		return nil, err
	}
	defer log.Close()
	command := t.command(program, arguments...)
	command.Stdout, command.Stderr = log, log
	if err := command.Start(); err != nil {
		return nil, err
	}
	started := &child{process: process{name, command.Process.Pid, log.Name()}, ended: make(chan struct{})}
	go func() {
		command.Wait()
		started.state = command.ProcessState
		close(started.ended)
	}()
	t.cleanups = append(t.cleanups, func() {
		command.Process.Signal(stop)
		defer time.AfterFunc(15*time.Second, func() { command.Process.Kill() }).Stop()
		<-started.ended
	})
	return started, nil
}

// wait waits until a child has succeeded, and meanwhile calls tick every few milliseconds.
func (t *trial) wait(c *child, tick func()) error {
	for {
		tick()
		select {
		case <-time.After(10 * time.Millisecond):
		case <-t.ctx.Done():
			return fmt.Errorf("%s was still running", c.name)
		case <-c.ended:
			if !c.state.Success() {
				return fmt.Errorf("%s failed (%v)%s", c.name, c.state, c.logEnd())
			}
			return nil
		}
	}
}

// serve starts a server that is measured.
func (t *trial) serve(name, program string, arguments ...string) error {
	started, err := t.spawn(name, syscall.SIGKILL, program, arguments...)
	if err == nil {
		t.adopt(started.process)
	}
	return err
}

func (t *trial) adopt(p process) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.processes = append(t.processes, p)
}

// read asks something about each process.
func (t *trial) read(figureOf func(pid int) (float64, error)) (map[string]float64, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	figures := map[string]float64{}
	for _, p := range t.processes {
		figure, err := figureOf(p.pid)
		if err != nil {
			return nil, fmt.Errorf("%s has ended (%w)%s", p.name, err, p.logEnd())
		}
		figures[p.name] = figure
	}
	return figures, nil
}

// measure notes the CPU of all processes for each of the count operations of work, which returns their latencies.
func (t *trial) measure(workload string, count int, work func() ([]float64, error)) (sample, error) {
	result := newSample(workload)
	before, err := t.read(cpuOf)
	if err != nil {
		return result, err
	}
	began := time.Now()
	latencies, err := work()
	if err != nil {
		return result, fmt.Errorf("%s: %w", workload, err)
	}
	result.Figures[elapsed] = time.Since(began).Seconds()
	used, err := t.read(cpuOf)
	if err != nil {
		return result, err
	}
	for name := range used {
		used[name] = (used[name] - before[name]) / float64(count)
	}
	result.setSum(cpu, used)
	result.setLatencies(latencies)
	return result, nil
}

// settle waits until the processes use less than a tenth of a core, so that their start is not measured. A large
// cluster is never that idle, so it gives up after ten seconds.
func (t *trial) settle() error {
	const interval = time.Second
	before := -1.0
	for i := 0; i < 10; i++ {
		used, err := t.read(cpuOf)
		if err != nil || sum(used)-before < interval.Seconds()/10 {
			return err
		}
		before = sum(used)
		if err := t.sleep(interval); err != nil {
			return err
		}
	}
	return nil
}

func (p process) logEnd() string {
	text, _ := os.ReadFile(p.log)
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	if len(lines) > 10 {
		lines = lines[len(lines)-10:]
	}
	return "; its log ends with:\n  " + strings.Join(lines, "\n  ")
}
