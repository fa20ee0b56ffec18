// The options that each program takes. CommandLine refuses all others, and prints --help from this.
//   -n,--lines=   the spellings of an option with a value; the program asks for it as 'n'
//   C:--complement    the same for one that has no letter of its own
//   --color?      its value may be missing, and is never the next word
//   ~-u           it is accepted, and has no effect here
//   +             at the beginning: the options end at the first operand
#pragma once
#include <array>
#include <string_view>
#include <utility>

namespace kubeloop::kubelet_sim {

inline constexpr auto kProgramOptions = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"awk gawk mawk", "+ -F,--field-separator= -v,--assign= -f,--file= ~-W="},
    {"base64", "-d,--decode -w,--wrap="},
    {"basename", "-a,--multiple -s,--suffix="},
    {"bc", "-l,--mathlib ~-q,--quiet"},
    {"cat",
     "-n,--number -b,--number-nonblank -s,--squeeze-blank -A,--show-all -E,--show-ends -T,--show-tabs "
     "-v,--show-nonprinting -e -t ~-u"},
    {"less more", "-N -i ~-R ~-r ~-S ~-F ~-X ~-e"},
    {"chmod", "-R,--recursive ~-f,--silent,--quiet ~-v,--verbose ~-c,--changes ~--preserve-root"},
    {"chown chgrp",
     "-R,--recursive ~-f,--silent,--quiet ~-v,--verbose ~-c,--changes ~-h,--no-dereference ~-H ~-L ~-P ~--dereference "
     "~--preserve-root"},
    {"cmp", "-s,--quiet,--silent"},
    {"cp",
     "-a,--archive -r,-R,--recursive -p p:--preserve? -L,--dereference -P,--no-dereference -d -n,--no-clobber "
     "-u,--update -i,--interactive -t,--target-directory= -T,--no-target-directory -v,--verbose ~-f,--force "
     "~--no-preserve= ~--remove-destination"},
    {"mv",
     "-n,--no-clobber -u,--update -i,--interactive -t,--target-directory= -T,--no-target-directory -v,--verbose "
     "-f,--force"},
    {"cut",
     "-d,--delimiter= -f,--fields= -c,--characters= -b,--bytes= -s,--only-delimited o:--output-delimiter= "
     "C:--complement ~-n"},
    {"date",
     "-d,--date= -r,--reference= -s,--set= -I,--iso-8601? 3:--rfc-3339= -R,--rfc-email,--rfc-2822 "
     "~-u,--utc,--universal"},
    {"df", "-h,--human-readable -m ~-k ~-P,--portability ~-a,--all ~-l,--local"},
    {"diff", "-u,--unified -q,--brief -s,--report-identical-files ~--color? ~-a,--text"},
    {"du", "-s,--summarize -d,--max-depth= -h,--human-readable -m -b,--bytes -a,--all -c,--total ~-k"},
    {"fallocate", "-l,--length="},
    {"fold", "-w,--width= ~-b,--bytes"},
    {"free", "-h,--human -g,--gibi -m,--mebi -b,--bytes ~-k,--kibi"},
    {"grep egrep fgrep",
     "-e,--regexp= -f,--file= -E,--extended-regexp -F,--fixed-strings -P,--perl-regexp -i,-y,--ignore-case "
     "-v,--invert-match -w,--word-regexp -x,--line-regexp -c,--count -l,--files-with-matches -L,--files-without-match "
     "-m,--max-count= -o,--only-matching -q,--quiet,--silent -s,--no-messages -H,--with-filename -h,--no-filename "
     "-n,--line-number -A,--after-context= -B,--before-context= -C,--context= -r,-R,--recursive 1:--include= "
     "2:--exclude= 3:--exclude-dir= ~-G,--basic-regexp ~-a,--text ~-I ~--color,--colour? ~--line-buffered"},
    {"gzip gunzip zcat",
     "-d,--decompress -c,--stdout -k,--keep -t,--test ~-f,--force ~-q,--quiet ~-n,--no-name "
     "~-1,-2,-3,-4,-5,-6,-7,-8,-9,--fast,--best"},
    {"head", "-n,--lines= -c,--bytes= -q,--quiet,--silent -v,--verbose"},
    {"tail",
     "-n,--lines= -c,--bytes= -q,--quiet,--silent -v,--verbose -f f:--follow? -F,--retry ~-s,--sleep-interval="},
    {"hostname", "-i,--ip-address -I,--all-ip-addresses -f,--fqdn,--long -d,--domain -s,--short"},
    {"id groups", "-u,--user -g,--group -G,--groups -n,--name ~-r,--real"},
    {"ln", "-s,--symbolic -f,--force -n,--no-dereference -T,--no-target-directory -v,--verbose"},
    {"ls",
     "-l -n,--numeric-uid-gid -a,--all -A,--almost-all -d,--directory -h,--human-readable -r,--reverse -R,--recursive "
     "-t -S -p -F,--classify -L,--dereference -1 -C ~--color? ~-q ~-k"},
    {"md5sum sha1sum sha224sum sha256sum sha384sum sha512sum", "-c,--check -s,--status q:--quiet ~-t,--text ~--strict"},
    {"mkdir mkfifo", "-m,--mode= -p,--parents -v,--verbose"},
    {"mktemp", "-d,--directory -u,--dry-run -p= -t ~-q,--quiet"},
    {"nl", "-b,--body-numbering= -w,--number-width= -s,--number-separator= -v,--starting-line-number="},
    {"od", "-A,--address-radix= -t,--format= -N,--read-bytes= -v,--output-duplicates -c -b -x -d -i"},
    {"paste", "-d,--delimiters= -s,--serial"},
    {"readlink realpath",
     "-f,--canonicalize -e,--canonicalize-existing -m,--canonicalize-missing -n,--no-newline ~-q,--quiet"},
    {"rev tac", ""},
    {"rm unlink", "-r,-R,--recursive -f,--force -d,--dir -v,--verbose ~--preserve-root ~--no-preserve-root"},
    {"rmdir", "i:--ignore-fail-on-non-empty"},
    {"sed",
     "-e,--expression= -f,--file= -n,--quiet,--silent -E,-r,--regexp-extended -i,--in-place? ~-u,--unbuffered "
     "~--follow-symlinks"},
    {"shuf", "-i,--input-range= -n,--head-count= -e,--echo"},
    {"sort",
     "-n,--numeric-sort -g,--general-numeric-sort -h,--human-numeric-sort -V,--version-sort -r,--reverse "
     "-f,--ignore-case -b,--ignore-leading-blanks -u,--unique -s,--stable -k,--key= -t,--field-separator= -o,--output= "
     "-C"},
    {"stat", "-c,--format= p:--printf= -L,--dereference"},
    {"tar",
     "-c,--create -x,--extract -t,--list -f,--file= -C,--directory= -z,--gzip -v,--verbose -m,--touch "
     "-o,--no-same-owner -O,--to-stdout S:--strip-components,--strip= X:--exclude= ~-p,--preserve-permissions "
     "~--no-same-permissions ~--overwrite ~--no-overwrite-dir ~--warning="},
    {"tee", "-a,--append ~-i,--ignore-interrupts"},
    {"touch", "-c,--no-create -d,--date= -t= -r,--reference= ~-m ~-a"},
    {"tr", "+ -d,--delete -s,--squeeze-repeats -c,-C,--complement"},
    {"truncate", "-s,--size="},
    {"uname",
     "-a,--all -s,--kernel-name -n,--nodename -r,--kernel-release -v,--kernel-version -m,--machine -p,--processor "
     "-o,--operating-system"},
    {"uniq",
     "-c,--count -d,--repeated -u,--unique -i,--ignore-case -f,--skip-fields= -s,--skip-chars= -w,--check-chars="},
    {"wc", "-l,--lines -w,--words -c,--bytes -m,--chars -L,--max-line-length"},
    {"xargs",
     "+ -0,--null -r,--no-run-if-empty -n,--max-args= -L= -I= -i,--replace? -d,--delimiter= -t,--verbose "
     "~-P,--max-procs="},
    // On nodes
    {"apparmor_parser",
     "-R,--remove ~-r,--replace ~-a,--add ~-q,--quiet ~-v,--verbose ~-W,--write-cache ~-K,--skip-cache "
     "~-T,--skip-read-cache ~-I,--Include="},
    {"crictl", "+ ~-r,--runtime-endpoint= ~-i,--image-endpoint= ~-t,--timeout= ~-D,--debug"},
    {"crictl-ps",
     "-a,--all -q,--quiet -l,--latest N:--name= M:--namespace= -s,--state= -p,--pod= I:--id= L:--label= -o,--output= "
     "W:--no-trunc"},
    {"crictl-pods", "-q,--quiet N:--name= M:--namespace= -s,--state= I:--id= L:--label= -o,--output= W:--no-trunc"},
    {"crictl-images crictl-image crictl-img", "-q,--quiet -o,--output= W:--no-trunc"},
    {"crictl-info crictl-inspect", "-o,--output="},
    {"crictl-logs", "-f,--follow T:--tail="},
    {"crictl-stop", "-t,--timeout="},
    {"crictl-rm", "-f,--force"},
    {"crictl-rmp", "-a,--all ~-f,--force"},
    {"crictl-exec", "+ -i,--interactive ~-t,--tty ~-s,--sync"},
    {"gpasswd", "-a,--add= -d,--delete="},
    {"groupadd addgroup", "-g,--gid= -r,--system -f,--force"},
    {"journalctl",
     "-u,--unit= -n,--lines= -S,--since= -p,--priority= -o,--output= -g,--grep= -f,--follow -r,--reverse ~--no-pager "
     "~-x,--catalog ~-e,--pager-end ~-l,--full ~-a,--all ~-b,--boot ~-q,--quiet ~--utc"},
    {"modprobe rmmod", "-r,--remove -a,--all -n,--dry-run ~-q,--quiet ~-v,--verbose"},
    {"ps", "-f -o,--format= -p,--pid= -C= -u,--user= h:--no-headers,--no-heading ~-e,-A ~-a ~-x ~-w"},
    {"strings", "-n,--bytes= ~-a,--all"},
    {"su", "-c,--command= -l,--login -s,--shell="},
    {"sudo",
     "+ -u,--user= -i,--login -s,--shell -E,--preserve-env -H,--set-home -l,--list -U,--other-user= -v,--validate "
     "-k,--reset-timestamp ~-n,--non-interactive ~-S,--stdin ~-p,--prompt="},
    {"swapon swapoff", "-a,--all ~-s,--summary,--show ~-v,--verbose"},
    {"sysctl", "-a,-A,--all -p p:--load? S:--system -q,--quiet -n,--values -e,--ignore ~-w,--write"},
    {"systemctl",
     "N:--now -q,--quiet -a,--all S:--state= F:--failed -p,--property= V:--value L:--no-legend ~-t,--type= "
     "~-n,--lines= ~--no-pager ~-l,--full ~--plain ~--no-block ~--system ~-f,--force"},
    {"useradd adduser",
     "-c,--comment,--gecos= -d,--home,--home-dir= -g,--gid,--ingroup= -G,--groups= -m,--create-home "
     "-M,--no-create-home -N,--no-user-group -r,--system -s,--shell= -u,--uid= -o,--non-unique ~-U,--user-group "
     "~-p,--password= ~--disabled-password,--disabled-login ~--quiet"},
    {"userdel deluser", "-r,--remove,--remove-home ~-f,--force ~--quiet"},
    {"usermod",
     "-a,--append -r,--remove -G,--groups= -c,--comment= -d,--home= -g,--gid= -s,--shell= -u,--uid= -o,--non-unique"},
});

}  // namespace kubeloop::kubelet_sim
