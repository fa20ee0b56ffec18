# Reads the tables in the code, and writes Markdown. A function returns its value in the variable that `result` names.

# CMake's lists give these three characters a meaning, so control characters stand for them while a text is in memory.
string(ASCII 1 semicolon)
string(ASCII 2 left_bracket)
string(ASCII 3 right_bracket)

set(literals "(\"[^\"]*\"[ \n]*)+")  # a pattern for adjacent C++ string literals; it has one group

function(read_text result path)
  file(READ ${path} text)
  string(REPLACE ";" "${semicolon}" text "${text}")
  string(REPLACE "[" "${left_bracket}" text "${text}")
  string(REPLACE "]" "${right_bracket}" ${result} "${text}")
  return(PROPAGATE ${result})
endfunction()

function(write_text path text)
  string(REPLACE "${semicolon}" ";" text "${text}")
  string(REPLACE "${left_bracket}" "[" text "${text}")
  string(REPLACE "${right_bracket}" "]" text "${text}")
  file(WRITE ${path} "${text}")
endfunction()

# Without the empty ones.
function(read_lines result path)
  read_text(text ${path})
  string(REGEX MATCHALL "[^\n]+" ${result} "${text}")
  return(PROPAGATE ${result})
endfunction()

function(words_of result text)
  string(REGEX MATCHALL "[^ \n]+" ${result} "${text}")
  return(PROPAGATE ${result})
endfunction()

function(words_of_literals result code)
  string(REGEX REPLACE "\"([^\"]*)\"[ \n]*" "\\1" text "${code}")
  words_of(${result} "${text}")
  return(PROPAGATE ${result})
endfunction()

# "`a`, `b`" for the list a;b.
function(as_code result words)
  list(TRANSFORM words REPLACE ".+" "`\\0`")
  list(JOIN words ", " ${result})
  return(PROPAGATE ${result})
endfunction()

# `headings` is a list of cells, and `rows` a list of texts such as "a | b".
function(as_table result headings rows)
  if(rows STREQUAL "")
    message(FATAL_ERROR "The table with the columns ${headings} has no rows")
  endif()
  list(TRANSFORM headings REPLACE ".+" "---" OUTPUT_VARIABLE rule)
  list(JOIN headings " | " headings)
  list(JOIN rule " | " rule)
  list(JOIN rows " |\n| " rows)
  set(${result} "| ${headings} |\n| ${rule} |\n| ${rows} |\n" PARENT_SCOPE)
endfunction()

# Fails unless `rows` has an entry for each match of `beginning` in `code`, so that no row is left out unnoticed.
function(require_all_rows rows beginning code path)
  string(REGEX MATCHALL "${beginning}" beginnings "${code}")
  list(LENGTH beginnings expected)
  list(LENGTH rows found)
  if(NOT found EQUAL expected)
    message(FATAL_ERROR "${path}: cmake/manual/ can read only ${found} of the ${expected} rows of a table")
  endif()
endfunction()
