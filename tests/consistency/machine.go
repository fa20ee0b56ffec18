// A machine is a network namespace on the bridge, with one program that can be killed, frozen and started again.
package main

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
)

type machine struct {
	name    string
	address string
	command []string
	log     string
	holder  *exec.Cmd // keeps the namespace while the program is dead; nil for the clients' own
	process *exec.Cmd // nil while it is dead
}

var clientsMachine = &machine{name: "clients", address: "10.77.0.1"}

func makeBridge() error {
	return clientsMachine.ip("link set lo up", "link add name br0 type bridge",
		"address add "+clientsMachine.address+"/24 dev br0", "link set br0 up")
}

func (m *machine) plugIn() error {
	m.holder = exec.Command("sleep", "infinity")
	m.holder.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET, Pdeathsig: syscall.SIGKILL}
	if err := m.holder.Start(); err != nil {
		return err
	}
	err := clientsMachine.ip(
		fmt.Sprintf("link add name %s type veth peer name eth0 netns %d", m.name, m.holder.Process.Pid),
		"link set dev "+m.name+" master br0 up")
	if err != nil {
		return err
	}
	return m.ip("link set lo up", "address add "+m.address+"/24 dev eth0", "link set eth0 up")
}

func (m *machine) inside(words ...string) *exec.Cmd {
	if m.holder != nil {
		words = append([]string{"nsenter", "--net", "--target", strconv.Itoa(m.holder.Process.Pid)}, words...)
	}
	return exec.Command(words[0], words[1:]...)
}

func (m *machine) ip(lines ...string) error {
	command := m.inside("ip", "-batch", "-")
	command.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: ip %q: %w: %s", m.name, lines, err, output)
	}
	return nil
}

func (m *machine) start() error {
	log, err := os.OpenFile(m.log, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	m.process = m.inside(m.command...)
	m.process.Stdout = log
	m.process.Stderr = log
	m.process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return m.process.Start()
}

// kill fails if the program had ended by itself.
func (m *machine) kill() error {
	process := m.process
	m.process = nil
	if process == nil || process.Process == nil {
		return nil
	}
	process.Process.Kill()
	process.Wait()
	if status := process.ProcessState.Sys().(syscall.WaitStatus); status.Signal() != syscall.SIGKILL {
		return fmt.Errorf("%s has ended by itself: %v", m.name, process.ProcessState)
	}
	return nil
}

func (m *machine) signal(signal syscall.Signal) error { return m.process.Process.Signal(signal) }

// route adds or deletes black holes between this machine and the others, in both directions.
func (m *machine) route(verb string, others []*machine, metric int) error {
	for _, other := range others {
		if other == m {
			continue
		}
		const line = "route %s blackhole %s/32 metric %d"
		if err := m.ip(fmt.Sprintf(line, verb, other.address, metric)); err != nil {
			return err
		}
		if err := other.ip(fmt.Sprintf(line, verb, m.address, metric)); err != nil {
			return err
		}
	}
	return nil
}
