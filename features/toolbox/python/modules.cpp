// What a Python program sees of its container: print(), open(), and the modules os, sys, time, random, socket and math.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numbers>

#include "features/toolbox/python/library.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

struct SystemError {
  std::string_view problem;
  int number;
  const char* type;
};
constexpr SystemError kSystemErrors[] = {{kNoSuchFile, 2, "FileNotFoundError"},
                                         {kDenied, 13, "PermissionError"},
                                         {kFileExists, 17, "FileExistsError"},
                                         {kNotFolder, 20, "NotADirectoryError"},
                                         {kIsFolder, 21, "IsADirectoryError"},
                                         {kNoSpace, 28, "OSError"},
                                         {kReadOnly, 30, "OSError"}};

[[noreturn]] void raise_system_error(Machine& machine, std::string_view problem, const Value& path = Value()) {
  const std::string end = path.is_none() ? "" : ": " + machine.quoted(path);
  for (const auto& one : kSystemErrors) {
    if (one.problem == problem) machine.raise(one.type, fmt::format("[Errno {}] {}{}", one.number, problem, end));
  }
  machine.raise("OSError", std::string(problem) + end);
}

Stream& open_stream(Machine& machine, const Value& file, bool is_for_reading) {
  if (file.type != Type::kFile)
    machine.raise("AttributeError", fmt::format("'{}' object has no attribute 'write'", type_name(file)));
  if (!file->stream) machine.raise("ValueError", "I/O operation on closed file.");
  if (file->text.contains('r') != is_for_reading)
    machine.raise("OSError", is_for_reading ? "not readable" : "not writable");
  return *file->stream;
}

Value open_file(Call& call) {
  using enum Process::Open;
  const std::string mode = call.text_or(1, "r");
  if (!is_among(mode, "r w a rb wb ab rt wt at") || !call[0].has_text())
    throw Obstacle{"it opens a file in a rare way"};
  const auto stream = call.machine.shell.open(call.text(0), mode[0] == 'r'   ? kRead
                                                            : mode[0] == 'w' ? kTruncate
                                                                             : kAppend);
  if (!stream) raise_system_error(call.machine, stream.error(), call[0]);
  Value file = call.machine.make(Type::kFile, mode);
  file->stream = *stream;
  file->index_bytes = mode[0] == 'r' ? kPipeBytes : 0;  // what the stream may have read ahead
  call.machine.count(file);
  return file;
}

Value print_values(Call& call) {
  Machine& machine = call.machine;
  const Value all = machine.str("");
  for (const Value& one : call.rest) {
    if (&one != call.rest.data()) machine.append_text(all, call.text_or(0, " "));
    machine.append_text(all, machine.shown(one));
  }
  machine.append_text(all, call.text_or(1, "\n"));
  write_file(machine, call[2].is_none() ? standard_file(machine, 1) : call[2], all->text);
  return {};
}

Value read_input(Call& call) {
  if (call.given > 0) call.machine.shell.print(call.machine.shown(call[0]));
  std::string row = read_file(call.machine, standard_file(call.machine, 0), true);
  if (row.empty()) call.machine.raise("EOFError", "EOF when reading a line");
  if (row.ends_with('\n')) row.pop_back();
  return call.machine.str(row);
}

Value exit_program(Call& call) {
  call.values.resize(call.given);
  throw Raised{call.machine.make(Type::kError, "SystemExit", call.values)};
}

Value sleep_seconds(Call& call) {
  const std::chrono::duration<double> time(call.real(0));
  if (!(time.count() >= 0)) call.machine.raise("ValueError", "sleep length must be non-negative");
  call.machine.shell.process().sleep(time >= kLongestRun ? kLongestRun : std::chrono::round<Duration>(time));
  return {};
}

Value present_seconds(Call& call) {
  return floating(std::chrono::duration<double>(call.machine.shell.process().wall().time_since_epoch()).count());
}

Value present_date(Call& call, const std::string& format) {
  return call.machine.str(format_date(call.machine.shell.process().wall(), format));
}

Value path_exists(Call& call) {
  Shell& shell = call.machine.shell;
  if (shell.is_assumed(call.text(0))) shell.container().guess(fmt::format("{} is assumed to exist", call.text(0)));
  return boolean(shell.has_file(call.text(0)));
}

Value joined_path(Call& call) {
  std::string all = call.text(0);
  for (const Value& one : call.rest) {
    const std::string& part = call.machine.text(one);
    if (part.starts_with('/')) all.clear();
    all += all.empty() || all.ends_with('/') ? part : "/" + part;
    call.machine.check_size(all.size());
  }
  return call.machine.str(all);
}

Value list_folder(Call& call) {
  Machine& machine = call.machine;
  const std::string path = call.text_or(0, ".");
  if (machine.shell.is_assumed(path)) throw Obstacle{"it lists a folder whose content is not known"};
  if (!machine.shell.has_folder(path))
    raise_system_error(machine, machine.shell.has_file(path) ? kNotFolder : kNoSuchFile, call[0]);
  Value names = machine.make(Type::kList);
  for (const auto& name : machine.shell.names_in(path)) machine.append(names, machine.str(name));
  return names;
}

Value make_folders(Call& call) {
  Machine& machine = call.machine;
  if (!machine.is_true(call[1]) && machine.shell.find_file(call.text(0)))
    raise_system_error(machine, kFileExists, call[0]);
  if (call.text(0).size() > kMaxPathBytes) raise_system_error(machine, "File name too long");
  if (const auto made = machine.shell.make_folders(call.text(0)); !made)
    raise_system_error(machine, made.error(), call[0]);
  return {};
}

Value remove_path(Call& call) {
  Machine& machine = call.machine;
  if (machine.shell.has_folder(call.text(0))) raise_system_error(machine, kIsFolder, call[0]);
  if (const auto gone = machine.shell.remove_file(call.text(0)); !gone)
    raise_system_error(machine, gone.error(), call[0]);
  return {};
}

double random_fraction(Call& call) {
  return static_cast<double>(call.machine.shell.container().rng.next() >> 11) * 0x1p-53;
}

Value random_item(Machine& machine, const Value& all) {
  const auto size = static_cast<std::uint64_t>(machine.length(all));
  if (size == 0 && all.type == Type::kRange) machine.raise("ValueError", "empty range for randrange()");
  if (size == 0) machine.raise("IndexError", "Cannot choose from an empty sequence");
  return machine.item(all, integer(static_cast<Whole>(machine.shell.container().rng.below(size))));
}

Value random_whole(Call& call, Whole from, const Value& end) {
  return random_item(
      call.machine, call.machine.make(Type::kRange, "", {integer(from), integer(call.machine.whole(end)), integer(1)}));
}

Value square_root(Call& call) {
  if (call.real(0) < 0)
    call.machine.raise("ValueError", "expected a nonnegative input, got " + call.machine.shown(floating(call.real(0))));
  return floating(std::sqrt(call.real(0)));
}

double natural_logarithm(Call& call, std::size_t argument) {
  if (call.real(argument) <= 0) {
    const std::string got = call[argument].is_whole() ? "" : ", got " + call.machine.shown(call[argument]);
    call.machine.raise("ValueError", "expected a positive input" + got);
  }
  return std::log(call.real(argument));
}

Value logarithm(Call& call) {
  const double natural = natural_logarithm(call, 0);
  const double divisor = call[1].is_none() ? 1 : natural_logarithm(call, 1);
  if (divisor == 0) call.machine.raise("ZeroDivisionError", "division by zero");
  return floating(natural / divisor);
}

constexpr Native kModuleFunctions[] = {
    {"print", "* sep? end? file? flush?", print_values},
    {"input", "prompt?", read_input},
    {"open", "file mode? buffering? encoding?", open_file},
    {"exit", "code?", exit_program},
    {"quit", "code?", exit_program},
    {"sys.exit", "code?", exit_program},
    {"sys.argv", "=", [](Call& c) { return c.machine.argv; }},
    {"sys.maxsize", "=", [](Call&) { return integer(INT64_MAX); }},
    {"sys.stdin", "=", [](Call& c) { return standard_file(c.machine, 0); }},
    {"sys.stdout", "=", [](Call& c) { return standard_file(c.machine, 1); }},
    {"sys.stderr", "=", [](Call& c) { return standard_file(c.machine, 2); }},
    {"os._exit", "status",
     [](Call& c) -> Value { c.machine.shell.process().exit(static_cast<int>(c.whole(0) & 0xff)); }},
    {"os.environ", "=", [](Call& c) { return c.machine.environment; }},
    {"os.getenv", "key default?", [](Call& c) { return c.machine.find(c.machine.environment, c[0]).value_or(c[1]); }},
    {"os.getpid", "", [](Call& c) { return integer(c.machine.shell.process().id()); }},
    {"os.getuid", "", [](Call& c) { return integer(c.machine.shell.container().credentials.user); }},
    {"os.getcwd", "", [](Call& c) { return c.machine.str(c.machine.shell.scope().folder); }},
    {"os.listdir", "path?", list_folder},
    {"os.makedirs", "name * exist_ok?", make_folders},
    {"os.remove", "path", remove_path},
    {"os.path.exists", "path", path_exists},
    {"os.path.isdir", "path", [](Call& c) { return boolean(c.machine.shell.has_folder(c.text(0))); }},
    {"os.path.isfile", "path",
     [](Call& c) { return c.machine.shell.has_folder(c.text(0)) ? boolean(false) : path_exists(c); }},
    {"os.path.join", "path *", joined_path},
    {"os.path.basename", "path", [](Call& c) { return c.machine.str(c.text(0).substr(c.text(0).rfind('/') + 1)); }},
    {"socket.gethostname", "", [](Call& c) { return c.machine.str(c.machine.shell.container().network->hostname); }},
    {"time.sleep", "seconds", sleep_seconds},
    {"time.time", "", present_seconds},
    {"time.monotonic", "", present_seconds},
    {"time.perf_counter", "", present_seconds},
    {"time.ctime", "", [](Call& c) { return present_date(c, "%a %b %e %H:%M:%S %Y"); }},
    {"time.strftime", "format", [](Call& c) { return present_date(c, c.text(0)); }},
    {"random.random", "", [](Call& c) { return floating(random_fraction(c)); }},
    {"random.uniform", "a b",
     [](Call& c) { return floating(c.real(0) + (c.real(1) - c.real(0)) * random_fraction(c)); }},
    {"random.randint", "a b",
     [](Call& c) { return random_whole(c, c.whole(0), c.machine.calculate("+", c[1], integer(1))); }},
    {"random.randrange", "start stop?",
     [](Call& c) { return c[1].is_none() ? random_whole(c, 0, c[0]) : random_whole(c, c.whole(0), c[1]); }},
    {"random.choice", "seq", [](Call& c) { return random_item(c.machine, c[0]); }},
    {"math.pi", "=", [](Call&) { return floating(std::numbers::pi); }},
    {"math.e", "=", [](Call&) { return floating(std::numbers::e); }},
    {"math.inf", "=", [](Call&) { return floating(HUGE_VAL); }},
    {"math.floor", "x", [](Call& c) { return integer(truncated(c.machine, std::floor(c.real(0)))); }},
    {"math.ceil", "x", [](Call& c) { return integer(truncated(c.machine, std::ceil(c.real(0)))); }},
    {"math.sqrt", "x", square_root},
    {"math.log", "x base?", logarithm},
    {"math.pow", "x y", [](Call& c) { return c.machine.calculate("**", floating(c.real(0)), c[1]); }},
    {"math.exp", "x", [](Call& c) { return floating(std::exp(c.real(0))); }},
    {"math.sin", "x", [](Call& c) { return floating(std::sin(c.real(0))); }},
    {"math.cos", "x", [](Call& c) { return floating(std::cos(c.real(0))); }},
    {"math.fabs", "x", [](Call& c) { return floating(std::fabs(c.real(0))); }},
};

}  // namespace

std::span<const Native> module_functions() {
  return kModuleFunctions;
}

Value standard_file(Machine& machine, std::size_t descriptor) {
  Value file = machine.make(Type::kFile, descriptor == 0 ? "r" : "w");
  file->stream = machine.shell.process().streams[descriptor];
  if (!file->stream) file->stream = std::make_shared<Stream>();
  return file;
}

std::string read_file(Machine& machine, const Value& file, bool is_one_line) {
  Stream& stream = open_stream(machine, file, true);
  const Value all = machine.str(is_one_line ? machine.shell.read_line(stream).value_or("") : "");
  for (std::string piece; !is_one_line && !(piece = machine.shell.read(stream)).empty();)
    machine.append_text(all, piece);
  if (stream.is_unknown()) throw Obstacle{"it reads text that is not known"};
  return all->text;
}

void write_file(Machine& machine, const Value& file, std::string_view text) {
  const auto written = machine.shell.process().write(open_stream(machine, file, false), text);
  if (written == Stream::Written::kNoSpace) raise_system_error(machine, kNoSpace);
  if (written == Stream::Written::kNoReader) machine.raise("OSError", "[Errno 32] Broken pipe");
}

}  // namespace kubeloop::kubelet_sim::python
