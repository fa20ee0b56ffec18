// Finds the header of a CSV file of jobs, and reads its rows.
#include "scenario-runner/language/job_trace.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "libs/api/names.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/spreadsheet.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::array<std::string_view, 7> kJobColumns = {"arrival", "duration", "size",    "gpus",
                                                         "name",    "queue",    "priority"};
constexpr std::size_t kRequiredJobColumns = 4;  // the first ones
constexpr std::size_t kMaxJobNameLength = 50;   // the names of its pods are longer
constexpr std::size_t kMaxSheetRows = 2 * kMaxTraceJobs;
constexpr std::size_t kShownCellLength = 60;
constexpr Duration kDayOf2000 = 36526s;  // the day number of 2000-01-01, read as seconds
constexpr std::int64_t kMaxTracePods = 100'000;  // of all jobs; a replay creates each through the API server
constexpr std::int64_t kMaxGpusOfPod = 1000;
constexpr std::int64_t kMaxJobPriority = 1'000'000'000;  // as for a PriorityClass

// "duration" for "Duration (s)".
std::string column_name(const std::string& title) {
  std::string name = to_lower(title);
  for (const std::string_view end : {"(s)", "(seconds)", "per pod"}) {
    if (name.ends_with(end)) name.resize(name.size() - end.size());
  }
  return std::string(trim(name));
}

bool is_job_column(const std::string& title) {
  return std::ranges::count(kJobColumns, column_name(title)) > 0;
}

struct JobsSheet {
  std::vector<SheetRow> rows;
  std::size_t header = 0;
};

// The header is the row, and the separator the character, that give the most known columns.
std::optional<JobsSheet> find_header(std::string_view text) {
  const auto known = [](const SheetRow& row) { return std::ranges::count_if(row.cells, is_job_column); };
  std::optional<JobsSheet> best;
  for (const char separator : {',', ';', '\t', '|'}) {
    auto rows = split_sheet(text, separator, kMaxSheetRows);
    const auto header = std::ranges::max_element(rows, {}, known);
    if (header == rows.end() || known(*header) <= (best ? known(best->rows[best->header]) : 0)) continue;
    const auto index = static_cast<std::size_t>(header - rows.begin());
    best = JobsSheet{std::move(rows), index};
  }
  return best;
}

// Keeps the first error, and goes on with default values.
class JobsFile {
 public:
  explicit JobsFile(const std::string& path) : path_(path) {}

  Result<JobTrace> read(JobsSheet sheet) {
    const std::span rows(sheet.rows);
    if (rows.size() >= kMaxSheetRows)
      return failure(400, "BadRequest", fmt::format("{}: more than {} jobs", path_, kMaxTraceJobs));
    read_header(rows[sheet.header]);
    for (const SheetRow& row : rows.first(sheet.header)) check_title(row);
    for (const auto& [name, column] : columns_) {
      if (name != "name" && name != "queue") settle_decimal_marks(rows.subspan(sheet.header + 1), column);
    }
    for (const SheetRow& row : rows.subspan(sheet.header + 1)) {
      if (error_) break;
      read_job(row, rows[sheet.header].cells.size());
    }
    if (error_) return failure(400, "BadRequest", *error_);
    if (trace_.jobs.empty()) return failure(400, "BadRequest", path_ + ": there is no job below the header");
    if (passes_midnight()) {
      return failure(400, "BadRequest",
                     path_ + ": the arrivals seem to pass midnight; add the dates, or write 24:15 for 00:15");
    }
    std::ranges::stable_sort(trace_.jobs, {}, &BatchJob::arrival);
    if (are_day_numbers()) {
      return failure(400, "BadRequest",
                     path_ + ": the arrivals look like a spreadsheet's day numbers; format them as dates such as "
                             "2026-03-01 09:30:00, or append s if they are seconds");
    }
    const Duration first = has_dates_ == true ? trace_.jobs.front().arrival : Duration::zero();
    for (auto& job : trace_.jobs) job.arrival -= first;
    if (trace_.jobs.back().arrival > std::chrono::years(1))
      return failure(400, "BadRequest", path_ + ": the last job arrives after more than a year");
    return std::move(trace_);
  }

 private:
  // A spreadsheet keeps 2026-03-01 09:30 as 46082.396, and saves that if the cell has no date format.
  bool are_day_numbers() const {
    const auto& jobs = trace_.jobs;
    const auto has_fraction = [](const BatchJob& job) { return job.arrival % 1s != Duration::zero(); };
    return are_plain_numbers_ && jobs.front().arrival >= kDayOf2000 && jobs.back().arrival < 2 * kDayOf2000 &&
           std::ranges::any_of(jobs, has_fraction);
  }

  // Whether the times of day are in order, except that they begin anew.
  bool passes_midnight() const {
    const auto& jobs = trace_.jobs;
    const auto is_unordered = [](const BatchJob& a, const BatchJob& b) {
      return b.arrival < a.arrival && a.arrival - b.arrival < 12h;
    };
    return are_times_of_day_ && !std::ranges::is_sorted(jobs, {}, &BatchJob::arrival) &&
           std::ranges::adjacent_find(jobs, is_unordered) == jobs.end();
  }

  // A spreadsheet writes all times of a column alike. Slurm's squeue leaves out the hours, and then means minutes.
  Duration duration() {
    const auto length = read_sheet_duration(cell("duration"));
    if (!length) fail_cell("duration", length.error().message());
    if (const auto colons = std::ranges::count(cell("duration"), ':'); colons > 0) duration_colons_.insert(colons);
    if (duration_colons_.size() > 1)
      fail_cell("duration", "mixes times with two and three parts; write 45:10 as 45:10:00 (hours) or 0:45:10");
    return std::max<Duration>(length.value_or(Duration::zero()), 1ms);  // a trace rounds the shortest jobs to 0
  }

  void fail(std::size_t index, const std::string& problem) {
    if (!error_) error_ = fmt::format("{}: line {}, column {}: {}", path_, row_->line, index + 1, problem);
  }

  void fail_cell(const std::string& column, const std::string& problem) {
    const std::string text = printable_line(cell(column).substr(0, kShownCellLength));
    fail(columns_.at(column),
         text.empty() ? column + " is empty" : fmt::format("{} \"{}\" {}", column, text, problem));
  }

  void read_header(const SheetRow& header) {
    row_ = &header;
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
      const std::string name = column_name(header.cells[i]);
      if (is_job_column(name) && !columns_.emplace(name, i).second) fail(i, "a second column is named " + name);
    }
    std::vector<std::string> absent;
    for (const auto name : kJobColumns) {
      if (!columns_.contains(std::string(name))) absent.emplace_back(name);
    }
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
      const std::string& title = header.cells[i];
      if (title.empty() || is_job_column(title)) continue;
      const std::string shown = check_utf8(title, "") ? printable_line(title) : std::to_string(i + 1);
      const std::string meant = did_you_mean(column_name(title), absent);
      if (!meant.empty()) fail(i, fmt::format(R"(unknown column "{}"; did you mean "{}"?)", shown, meant));
      trace_.ignored_columns.push_back(shown);
    }
    for (const auto name : std::span(kJobColumns).first(kRequiredJobColumns)) {
      if (!error_ && !columns_.contains(std::string(name)))
        error_ = fmt::format("{}: line {}: the header has no column \"{}\"", path_, header.line, name);
    }
  }

  // A title or a comment may stand above the header. A job gets there when the whole file is sorted.
  void check_title(const SheetRow& row) {
    row_ = &row;
    if (read_sheet_number(cell("size")) && read_sheet_number(cell("gpus")))
      fail(0, "a job stands above the header; move the header to the top");
  }

  // "" if the file has no such column, or the row ends before it.
  std::string cell(const std::string& column) const {
    const auto found = columns_.find(column);
    return found == columns_.end() || found->second >= row_->cells.size() ? "" : row_->cells[found->second];
  }

  std::int64_t integer(const std::string& column, std::int64_t min, std::int64_t max) {
    const auto number = read_sheet_number(cell(column));
    if (!number) {
      fail_cell(column, number.error().message());
    } else if (*number != std::floor(*number) || *number < static_cast<double>(min) ||
               *number > static_cast<double>(max)) {
      fail_cell(column, fmt::format("is not a whole number from {} to {}", min, max));
    }
    return error_ ? min : static_cast<std::int64_t>(*number);
  }

  Duration arrival() {
    const auto date = read_sheet_date(cell("arrival"));
    const auto offset = read_sheet_duration(cell("arrival"));
    are_plain_numbers_ = are_plain_numbers_ && read_sheet_number(cell("arrival"));
    are_times_of_day_ = are_times_of_day_ && !date && offset && *offset < 24h && cell("arrival").contains(':');
    if (!date && !offset) {
      fail_cell("arrival", offset.error().message() + " (a date is written 2026-03-01 09:30:00)");
    } else if (std::exchange(has_dates_, date.has_value()) == !date.has_value()) {
      fail_cell("arrival", date ? "has a date, but the rows above have none" : "has no date, unlike the rows above");
    }
    return date ? date->time_since_epoch() : offset.value_or(Duration::zero());
  }

  void read_job(const SheetRow& row, std::size_t width) {
    row_ = &row;
    if (row.has_open_quote) fail(row.cells.size() - 1, "a quote is not closed");
    for (std::size_t i = width; i < row.cells.size(); ++i) {
      if (!row.cells[i].empty()) fail(i, fmt::format("the header has only {} columns", width));
    }
    if (trace_.jobs.size() == kMaxTraceJobs) fail(0, fmt::format("more than {} jobs", kMaxTraceJobs));
    BatchJob job{.name = name_in("name"), .arrival = arrival(), .duration = duration(), .queue = name_in("queue")};
    job.size = integer("size", 1, kMaxJobSize);
    pods_ += job.size;
    if (pods_ > kMaxTracePods && !error_)
      fail_cell("size", fmt::format("is too much: all jobs together can have at most {} pods", kMaxTracePods));
    job.gpus = integer("gpus", 0, kMaxGpusOfPod);
    if (!cell("priority").empty()) job.priority = integer("priority", -kMaxJobPriority, kMaxJobPriority);
    check_name("queue");
    check_name("name");
    if (job.name.empty()) job.name = fmt::format("job-{}", trace_.jobs.size() + 1);
    const auto [earlier, is_new] = lines_.emplace(job.name, row.line);
    if (!is_new) fail(columns_.at("name"), fmt::format("line {} also has a job \"{}\"", earlier->second, job.name));
    trace_.jobs.push_back(std::move(job));
  }

  std::string name_in(const std::string& column) const {
    std::string name = cell(column);
    std::ranges::replace(name, '_', '-');
    return name;
  }

  void check_name(const std::string& column) {
    const std::string name = name_in(column);
    if (name.empty() || (name.size() <= kMaxJobNameLength && api::check_dns1123_subdomain(name).empty())) return;
    fail_cell(column, fmt::format("is not a Kubernetes name; use at most {} lower-case letters, digits, '-' and '.'",
                                  kMaxJobNameLength));
  }

  const std::string& path_;
  JobTrace trace_;
  std::map<std::string, std::size_t> columns_;  // their positions
  std::map<std::string, int> lines_;            // of the jobs
  const SheetRow* row_ = nullptr;
  std::int64_t pods_ = 0;
  std::optional<bool> has_dates_;
  bool are_plain_numbers_ = true;  // the arrivals
  bool are_times_of_day_ = true;   // likewise
  std::set<std::ptrdiff_t> duration_colons_;
  std::optional<std::string> error_;
};

}  // namespace

Result<JobTrace> parse_jobs_csv(std::string_view text, const std::string& path) {
  if (auto sheet = find_header(text)) return JobsFile(path).read(std::move(*sheet));
  return failure(400, "BadRequest",
                 path + ": no line is a header such as name,arrival,duration,size,gpus,queue,priority");
}

std::string jobs_csv(const std::vector<BatchJob>& jobs) {
  std::string text = "name,arrival,duration,size,gpus,queue,priority\n";
  for (const auto& job : jobs) {
    text += fmt::format("{},{},{},{},{},{},{}\n", job.name, job.arrival / 1s, job.duration / 1s, job.size, job.gpus,
                        job.queue, job.priority);
  }
  return text;
}

const JobTrace* job_trace_of(const Scenario& scenario) {
  for (const Step& step : scenario.steps) {
    if (const auto* jobs = std::get_if<JobsStep>(&step.action)) return jobs->trace.get();
  }
  return nullptr;
}

}  // namespace kubeloop::simulator
