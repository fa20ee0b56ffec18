// The fuzzer of the simulated shell. For each seed it runs a random script twice in a container, with signals and
// `kubectl exec` sessions at random times. The kernel of the host ends it if it touches a file, a socket or a process.
// usage: fuzz_shell SCRIPTS FIRST_SEED SECONDS      with 0 seconds, it runs that one seed and prints its scripts
// The examples for bash come from bash.txt in the folder of SCRIPTS.
#include <fmt/format.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <ctime>

#include "clusters/sim_loop.hpp"
#include "features/toolbox/register.hpp"
#include "kubelet-sim/kubelet/requests/session.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/runtime/volumes.hpp"
#include "libs/os/shell/shell.hpp"
#include "tests/fuzz-shell/scripts.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Of CPU time, in a build with sanitizers and without optimisation, which is many times slower than a release.
constexpr int kMaxTurnSeconds = 5;
constexpr int kParsedTexts = 30;  // for each seed
constexpr int kEvents = 6, kTurnsBetweenEvents = 12;
constexpr int kLongRunEvery = 200, kLongRunFactor = 30;  // some seeds get the time to reach the limits

struct Examples {
  std::vector<std::string_view> for_all, for_bash;
};

std::uint64_t present_seed = 0;
std::clock_t longest_turn = 0;

[[noreturn]] void fail_seed(std::string_view problem) {
  fmt::print(stderr, "seed {}: {}\nTo see more: fuzz_shell SCRIPTS {} 0\n", present_seed, problem, present_seed);
  _exit(1);
}

// Allows only memory, signals, clocks, and the descriptors that are open. UBSan probes memory with a pipe.
void forbid_the_host() {
  std::vector<sock_filter> filter = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
  for (unsigned call : {SYS_mmap, SYS_munmap, SYS_mremap, SYS_mprotect, SYS_madvise, SYS_brk, SYS_futex, SYS_write,
                        SYS_pipe2, SYS_close, SYS_rt_sigprocmask, SYS_rt_sigreturn, SYS_sigaltstack, SYS_setitimer,
                        SYS_clock_gettime, SYS_getpid, SYS_gettid, SYS_exit_group}) {
    filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1));
    filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
  }
  filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP));
  struct sigaction action{};
  action.sa_flags = SA_SIGINFO;
  action.sa_sigaction = [](int, siginfo_t* info, void*) {
    fail_seed(fmt::format("system call {} by the shell, or by a sanitizer that reports an error", info->si_syscall));
  };
  sigaction(SIGSYS, &action, nullptr);
  const sock_fprog program{static_cast<unsigned short>(filter.size()), filter.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0)
    fail_seed("this system has no seccomp");
}

void run_turns(simulator::SimLoop& loop, std::uint64_t turns) {
  const auto last = loop.steps() + turns;
  std::clock_t began = std::clock();
  loop.run_until(loop.now() + 2s, [&] {
    const itimerval watchdog{{}, {kMaxTurnSeconds, 0}};
    setitimer(ITIMER_PROF, &watchdog, nullptr);
    const std::clock_t now = std::clock();
    longest_turn = std::max(longest_turn, now - std::exchange(began, now));
    return loop.steps() >= last;
  });
}

std::shared_ptr<Container> random_container(Kernel& kernel, Rng& rng) {
  auto container = std::make_shared<Container>(kernel, rng.fork("container"));
  container->image = find_known_image(rng.below(2) == 0 ? "busybox" : "nginx");
  container->has_every_program = true;
  container->credentials.user = rng.below(8) == 0 ? 1000 : 0;
  container->network = std::make_shared<NetworkNamespace>();
  container->folder = "/tmp";
  const auto root = kernel.new_disk(), volume = kernel.new_disk();
  add_image_files(*root, container->image);
  add_proc_files(*root, container->processes);
  for (auto path : {"tmp/f", "tmp/d/f"}) root->add(path, File::Kind::kRegular, "a 1\naaaaaaaaaaaaaaaaaaaaaaaa\n\n2:b");
  container->files = std::make_shared<FileSystem>(root);
  container->files->mount("/v", volume, false);
  container->files->mount("/r", volume, true);
  return container;
}

void parse_nonsense(bool shows_scripts) {
  Rng rng(present_seed);
  for (int i = 0; i < kParsedTexts; ++i) {
    const std::string text = ScriptMaker{rng, {}}.nonsense();
    if (shows_scripts) fmt::print(stderr, "only parsed: {}\n", text);
    parse_script(text, static_cast<ShellKind>(i % 3));
  }
}

// Returns all that was printed.
std::string run_seed(const Examples& examples, bool shows_scripts) {
  Rng rng(present_seed);
  const std::string shell = rng.below(2) == 0 ? "bash" : "sh";
  auto script = [&] {
    const bool is_bash = rng.below(10) < (shell == "bash" ? 8U : 1U);
    std::string text = ScriptMaker{rng, is_bash ? examples.for_bash : examples.for_all, is_bash}.script();
    if (shows_scripts) fmt::print(stderr, "{}\n----\n", text);
    return text;
  };
  simulator::SimLoop loop;
  Kernel kernel(loop, kAllPrograms);
  auto container = random_container(kernel, rng);
  container->start(command_body({shell, "-c", script() + "\nsleep 9"}));
  std::unique_ptr<UserSession> session;
  std::string output;
  for (int i = 0; i < kEvents && !container->has_ended(); ++i) {
    run_turns(loop, 1 + rng.below(kTurnsBetweenEvents * (present_seed % kLongRunEvery == 0 ? kLongRunFactor : 1)));
    if (session) output += session->take_output().printed;
    const auto& all = container->processes->by_id;
    const auto event = rng.below(6);
    if (event == 0 && !all.empty()) {
      const auto victim = std::next(all.begin(), static_cast<int>(rng.below(all.size())))->second;
      victim->signal(std::array{SIGTERM, SIGINT, SIGUSR1, SIGKILL}[rng.below(4)]);
    }
    if (event == 1 || event == 2) session = UserSession::exec(container, {shell}, {true, true, true, event == 1});
    if (session && event >= 1 && event <= 3) session->receive(script() + "\n");
    if (session && event == 4) session->receive(rng.word(1, "\x03\x04"));
  }
  container->kill();
  output += container->log.text();
  if (output.contains("internal error")) fail_seed(output.substr(output.find("internal error"), 200));
  session = nullptr;
  container = nullptr;
  if (kernel.fibers + kernel.memory->used + kernel.disks->used + kernel.logs->used != 0)
    fail_seed("a fiber or some bytes are left behind");
  return output;
}

}  // namespace
}  // namespace kubeloop::kubelet_sim

int main(int argc, char** argv) {
  using namespace kubeloop::kubelet_sim;
  kubeloop::register_toolbox_programs();
  const std::string path = argc == 4 ? argv[1] : "";
  const auto text = kubeloop::read_text_file(path);
  const auto for_bash = kubeloop::read_text_file(path.substr(0, path.rfind('/') + 1) + "bash.txt");
  if (!text || !for_bash) return fmt::print(stderr, "usage: fuzz_shell SCRIPTS FIRST_SEED SECONDS\n"), 2;
  const Examples examples{parts_between(*text, "\n----\n"), parts_between(*for_bash, "\n----\n")};
  const std::uint64_t first = present_seed = std::stoull(argv[2]);
  const auto seconds = static_cast<unsigned>(std::stoul(argv[3]));
  static volatile std::sig_atomic_t is_over = seconds == 0;
  std::signal(SIGALRM, [](int) { is_over = true; });
  alarm(seconds);
  setenv("TZ", "UTC0", 1);  // the C library reads the host's time zone even for dates in UTC
  tzset();
  if (seconds > 0) {  // else the sanitizers may open what they need for a full report
    std::signal(SIGPROF, [](int) { fail_seed("a turn of the event loop takes too long"); });
    forbid_the_host();
  }
  do {
    if (run_seed(examples, seconds == 0) != run_seed(examples, false)) fail_seed("two runs print different text");
    parse_nonsense(seconds == 0);
    ++present_seed;
  } while (!is_over);
  fmt::print(stderr, "{} seeds from {} in {} s of CPU; the longest turn took {} ms\n", present_seed - first, first,
             std::clock() / CLOCKS_PER_SEC, longest_turn * 1000 / CLOCKS_PER_SEC);
  _exit(0);  // the check for leaks would need a process
}
