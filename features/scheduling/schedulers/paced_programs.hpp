// Runs a user's scheduler and queueing controllers on one private API server, and says when they have nothing more to
// do, so that a replay can move its clock.
//
// They are quiet when they have *slept* for a while without writing. Time in which one of their threads runs or waits
// for a CPU does not count, so that a busy machine makes a replay slower instead of cutting a turn short.
//
// Between two turns, the scheduler is paused. Otherwise it could decide when it has seen only some of the changes of
// one instant, and two runs would differ.
#pragma once
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>

#include "clusters/spec/program_spec.hpp"
#include "features/scheduling/schedulers/running_program.hpp"

namespace kubeloop::simulator {

struct Pace {
  Duration quiet{};          // for which the programs must sleep after their last write
  Duration requeue_delay{};  // and since room was last freed: Kueue collects such changes for a second
};

// The work that the programs have, which the caller keeps track of.
class ProgramWork {
 public:
  virtual ~ProgramWork() = default;
  // Gets everything that the programs write.
  virtual Result<void> take(const apiserver::Change& written) = 0;
  // If nothing waits for a decision, the programs get only a moment.
  virtual bool is_waiting() const = 0;
  // Whether room was freed since the last call.
  virtual bool take_freed_room() = 0;
};

class PacedPrograms : private RunningScheduler {
 public:
  // `launch` has no words if the scheduler is not a program. `has_quit` ends any waiting; it may be null.
  PacedPrograms(std::unique_ptr<MirrorServer> server, ProgramLaunch launch, Pace pace, std::function<bool()> has_quit);

  MirrorServer& server() { return *server_; }
  Result<void> start(const ProgramSpec& program);
  // A scheduler that works in cycles, like Volcano, is paused by holding back its write to a new PodGroup, with which
  // its cycle ends. `group` makes such a group with this name, which has no pods; it is null for other schedulers.
  using MakeGroup = std::function<apiserver::Change(const std::string& name)>;
  Result<void> start_scheduler(MakeGroup group, ProgramWork& work);

  // Lets them work until they are quiet. A scheduler that works in cycles runs only one. Returns whether that has
  // changed the phase of a PodGroup, so that the next may get further. Fails if a program ends, or is never quiet.
  Result<bool> give_turn(ProgramWork& work);
  // Serves them until `is_done`, or until they have slept for `longest` without a write.
  Result<void> wait_for(ProgramWork& work, Duration longest, const std::function<bool()>& is_done);

 private:
  struct Controller {
    std::string name;
    ProgramProcess process;
  };
  // How long they must sleep after their last write, and for how long to serve them before the next look.
  struct Patience {
    Duration quiet{};
    Duration step{};
  };

  Result<void> wait(ProgramWork& work, const std::function<Patience()>& patience, const std::function<bool()>& is_done);
  Result<bool> pass_on_writes(ProgramWork& work);
  Result<void> check_alive();
  bool is_any_busy() const;
  Result<void> run_one_cycle(ProgramWork& work);
  Result<void> pause_scheduler();

  Pace pace_;
  std::list<Controller> controllers_;
  MakeGroup make_group_;
  std::string group_key_;  // of the PodGroup that pauses the scheduler now
  std::int64_t cycles_ = 0;
  std::map<std::string, std::string> phases_;  // of the PodGroups, by UID
  bool has_moved_group_ = false;               // to another phase, in this turn
  Duration delay_left_{};  // of Pace::requeue_delay
};

}  // namespace kubeloop::simulator
