// Tracks the open connections of a server, and closes one when there are too many. A client is a stranger until it has
// authenticated. Strangers have a limit of their own, so that they cannot keep known clients out. Used by the sessions;
// single-threaded.
#pragma once
#include <cstddef>
#include <list>
#include <map>
#include <string>

#include "libs/http/byte_stream.hpp"

namespace kubeloop::http {

class OpenConnections {
 public:
  // The slot of one connection in the list. Owned by its session.
  class Slot {
   public:
    // Beyond the limit for strangers, the oldest of them is closed.
    Slot(OpenConnections& all, ByteStream& stream);
    ~Slot();
    Slot(const Slot&) = delete;

    // From now on, the connection belongs to `client`. Beyond the limit for known clients, the client with the most
    // connections loses the one that has waited longest for a request or, when all are in use, the oldest.
    void recognize(const std::string& client);
    const std::string& client() const { return client_; }
    void begin_request();
    void end_request() { is_busy_ = false; }
    // Whether the connection was closed to make room.
    bool is_dropped() const { return list_ == &all_.dropped_; }

   private:
    friend class OpenConnections;

    void move_to(std::list<Slot*>& list);

    OpenConnections& all_;
    ByteStream& stream_;
    std::list<Slot*>* list_;
    std::list<Slot*>::iterator position_;
    std::string client_;
    bool is_busy_ = false;
  };

  OpenConnections(std::size_t max_known, std::size_t max_strangers)
      : max_known_(max_known), max_strangers_(max_strangers) {}

  // Closes the oldest connection of a stranger. Returns false when there is none.
  bool drop_stranger();
  // Whether the next connection will close another one.
  bool is_full() const { return known_ >= max_known_ || strangers_.size() >= max_strangers_; }

 private:
  void drop(Slot& slot);
  void drop_known();

  std::size_t max_known_;
  std::size_t max_strangers_;
  std::size_t known_ = 0;
  // In the order of their last request; those without one, in the order of their arrival.
  std::list<Slot*> strangers_;
  std::map<std::string, std::list<Slot*>> clients_;
  std::list<Slot*> dropped_;  // closed, but their sessions have not ended yet
};

}  // namespace kubeloop::http
