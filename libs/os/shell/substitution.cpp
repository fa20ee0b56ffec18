// The process substitutions of bash and busybox, <(command) and >(command). Each is a named pipe in /dev/fd, which
// exists as long as the command that got its path runs.
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Those who open a named pipe after its writer has gone would wait for another one. They get what it has left instead.
void keep_what_is_left(File& file, Process& opener, Stream& reader) {
  std::string text;
  for (auto piece = reader.take(); piece && !piece->empty(); piece = reader.take()) text += *piece;
  file.kind = File::Kind::kRegular;
  if (!file.set_text(std::move(text), opener.wall())) opener.run_out_of_memory();
}

}  // namespace

struct Shell::Substitution {
  Substitution(FilePointer f, std::string n) : folder(std::move(f)), name(std::move(n)) {}
  Substitution(const Substitution&) = delete;
  ~Substitution() { folder->entries().erase(name); }

  FilePointer folder;
  std::string name;
  StreamPointer own_end;
};

// The shell's own end of /dev/fd/NAME; null if it has none.
StreamPointer Shell::substituted_stream(std::string_view name) const {
  for (const auto& one : substitutions_) {
    if (one->name == name) return one->own_end;
  }
  return nullptr;
}

// Returns the path.
std::string Shell::substitute_process(const WordPart& part) {
  const FilePointer folder = find_file("/dev/fd");
  if (!folder || !folder->is_folder()) return drop_line("cannot make pipe for process substitution"), "";
  use_memory(kPipeBytes);
  int number = 63;
  while (folder->entries().contains(std::to_string(number)))
    number = number == 10 ? 64 : number + (number < 64 ? -1 : 1);
  const auto own = std::make_shared<Substitution>(folder, std::to_string(number));
  const FilePointer file = folder->add(own->name, File::Kind::kFifo);
  file->mode = 0666;
  const bool is_input = part.kind == WordPart::Kind::kInput;
  own->own_end = open_fifo(*file, !is_input);
  StreamPointer other_end = open_fifo(*file, is_input);
  if (is_input) {
    file->load = [reader = std::weak_ptr(own->own_end), writer = std::weak_ptr(other_end)](File& self,
                                                                                           Process& opener) {
      if (const auto stream = reader.lock(); stream && writer.expired()) keep_what_is_left(self, opener, *stream);
    };
  }
  const auto child = fork_subshell(part.command);
  child->streams[is_input ? 1 : 0] = std::move(other_end);
  last_job_ = child->id();
  has_listeners_ |= !is_input;
  substitutions_.push_back(own);
  keep_past_job(child);
  child->run_now();
  return "/dev/fd/" + own->name;
}

}  // namespace kubeloop::kubelet_sim
