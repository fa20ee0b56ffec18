// The programs of containers, a row for each. features/toolbox/programs/programs.inc adds those of nodes, kubectl and
// the like. program_table.cpp includes this file, and cmake/manual/ makes docs/reference/programs.md of both; the
// comments between the rows are its headings.
//
// PROGRAM(NAMES, COMMAND, OPTIONS)
//   NAMES     separated by spaces
//   COMMAND   the Command that runs in a container whose image has that name (libs/os/images/tables/). The row
//             declares it, so it needs no header. `none`: the row has only options, as for a builtin or a server
//   OPTIONS   those that CommandLine accepts and prints for --help, as Programs::find_options describes them;
//             `own_syntax` for a program that does not use CommandLine. An option without effect that could change an
//             answer has "!" in place of "~": only workloads may pass it (libs/os/shell/prompt_refusals.hpp)
//
// IMAGE_PROGRAM(NAMES, COMMAND) is a program that only certain images have, and that keeps running like their servers.

// Files and text
PROGRAM("awk gawk mawk", play_awk, "+ -F= -v= -f= ~-W=interactive")
PROGRAM("base64", play_base64, "-d,--decode -w,--wrap=NUMBER")
PROGRAM("basename", play_basename, "-a,--multiple -s,--suffix=")
PROGRAM("cat", play_cat,
        "-n,--number -b,--number-nonblank -s,--squeeze-blank -A,--show-all -E,--show-ends -T,--show-tabs "
        "-v,--show-nonprinting -e -t ~-u")
PROGRAM("chmod", play_chmod,
        "-R,--recursive -f,--silent,--quiet -v,--verbose -c,--changes --reference= !--preserve-root")
PROGRAM("chown chgrp", play_chown,
        "-R,--recursive -f,--silent,--quiet -v,--verbose -c,--changes -h,--no-dereference -H -L --reference= ~-P "
        "~--dereference !--preserve-root")
PROGRAM("cmp", play_cmp, "-s,--quiet,--silent")
PROGRAM("cp", play_copy,
        "-a,--archive -r,-R,--recursive -p --preserve? --no-preserve= -L,--dereference -H -P,--no-dereference -d "
        "-n,--no-clobber -u,--update -i,--interactive -t,--target-directory= -T,--no-target-directory -v,--verbose "
        "-f,--force --remove-destination --parents ~--reflink=auto|never ~--sparse=auto|always|never")
PROGRAM("cut", play_cut,
        "-d,--delimiter= -f,--fields= -c,--characters= -b,--bytes= -s,--only-delimited o:--output-delimiter= "
        "C:--complement ~-n")
PROGRAM("date", play_date,
        "-d,--date= -r,--reference= -s,--set= -I,--iso-8601? 3:--rfc-3339= -R,--rfc-email,--rfc-2822 "
        "~-u,--utc,--universal")
PROGRAM("dd", play_dd, "")
PROGRAM("diff", play_diff,
        "-u,--unified?NUMBER -U=NUMBER -q,--brief -s,--report-identical-files -r,--recursive -N,--new-file "
        "-i,--ignore-case -b,--ignore-space-change -w,--ignore-all-space -B,--ignore-blank-lines ~--color?auto|never "
        "~-a,--text")
PROGRAM("dirname", play_dirname, "")
PROGRAM("envsubst", play_envsubst, "")
PROGRAM("rev", play_rev, "")
PROGRAM("tac", play_tac, "")
PROGRAM("yes", play_yes, "")
PROGRAM("du", play_du, "-s,--summarize -d,--max-depth=NUMBER -h,--human-readable -m -b,--bytes -a,--all -c,--total ~-k")
PROGRAM("fallocate", play_truncate, "-l,--length=NUMBER")
PROGRAM("fold", play_fold, "-w,--width=NUMBER -b,--bytes")
PROGRAM("grep egrep fgrep", play_grep,
        "-e,--regexp= -f,--file= -E,--extended-regexp -F,--fixed-strings -P,--perl-regexp -i,-y,--ignore-case "
        "-v,--invert-match -w,--word-regexp -x,--line-regexp -c,--count -l,--files-with-matches "
        "-L,--files-without-match -m,--max-count=NUMBER -o,--only-matching -q,--quiet,--silent -s,--no-messages "
        "-H,--with-filename -h,--no-filename -n,--line-number -A,--after-context=NUMBER -B,--before-context=NUMBER "
        "-C,--context,-NUMBER=NUMBER --no-group-separator -r,--recursive -R,--dereference-recursive --include= "
        "--exclude= --exclude-dir= -I ~-G,--basic-regexp ~-a,--text ~--binary-files=text "
        "~--color,--colour?auto|never ~--line-buffered")
PROGRAM("gzip gunzip zcat", play_gzip,
        "-d,--decompress -c,--stdout -k,--keep -t,--test -f,--force ~-q,--quiet ~-n,--no-name "
        "~-1,-2,-3,-4,-5,-6,-7,-8,-9,--fast,--best")
PROGRAM("head", play_head, "-n,--lines=NUMBER -c,--bytes=NUMBER -q,--quiet,--silent -v,--verbose")
PROGRAM("hexdump hd", play_hexdump, "-C -n=NUMBER -v")
PROGRAM("install", play_any_install, "-m,--mode= -o,--owner= -g,--group= -d,--directory -D -t,--target-directory= ~-c")
PROGRAM("jq", play_jq,
        "-r,--raw-output -j,--join-output -c,--compact-output -e,--exit-status -n,--null-input -s,--slurp "
        "-R,--raw-input -S,--sort-keys -f,--from-file --indent=1|2|3|4|5|6|7 --arg=PAIR --argjson=PAIR "
        "--rawfile=PAIR ~-M,--monochrome-output ~--unbuffered")
PROGRAM("ln", play_ln,
        "-s,--symbolic -f,--force -n,--no-dereference -T,--no-target-directory -t,--target-directory= -v,--verbose")
PROGRAM("ls", play_ls,
        "-l -g -o -n,--numeric-uid-gid -a,--all -A,--almost-all -d,--directory -h,--human-readable -r,--reverse "
        "-R,--recursive -t -S --sort=time|size --group-directories-first --full-time --time-style=long-iso|full-iso "
        "-p -F,--classify -L,--dereference -1 -C ~--color?auto|never ~-k ~-q")
PROGRAM("md5sum sha1sum sha224sum sha256sum sha384sum sha512sum", play_checksum,
        "-c,--check -s,--status --quiet --ignore-missing -b,--binary ~-t,--text ~--strict")
PROGRAM("mkdir", play_mkdir, "-m,--mode= -p,--parents -v,--verbose")
PROGRAM("mkfifo", play_mkdir, "-m,--mode=")
PROGRAM("mktemp", play_mktemp, "-d,--directory -u,--dry-run -p= --tmpdir? -t --suffix= -q,--quiet")
PROGRAM("mv", play_copy,
        "-n,--no-clobber -u,--update -i,--interactive -t,--target-directory= -T,--no-target-directory -v,--verbose "
        "-f,--force")
PROGRAM("nl", play_nl,
        "-b,--body-numbering=a|t -w,--number-width=NUMBER -s,--number-separator= -v,--starting-line-number=NUMBER")
PROGRAM("od", play_od,
        "-A,--address-radix=n|x|d|o -t,--format=c|x*|o*|u*|d* -N,--read-bytes=NUMBER -v,--output-duplicates -c -b -x "
        "-d -i")
PROGRAM("paste", play_paste, "-d,--delimiters= -s,--serial")
PROGRAM("readlink", play_readlink,
        "-f,--canonicalize -e,--canonicalize-existing -m,--canonicalize-missing -n,--no-newline ~-q,--quiet")
PROGRAM("realpath", play_readlink, "-e,--canonicalize-existing -m,--canonicalize-missing -s,--no-symlinks -q,--quiet")
PROGRAM("rm", play_rm, "-r,-R,--recursive -f,--force -d,--dir -v,--verbose ~--preserve-root ~--no-preserve-root")
PROGRAM("rmdir", play_rmdir, "-p,--parents -v,--verbose --ignore-fail-on-non-empty")
PROGRAM("sed", play_sed,
        "-e,--expression= -f,--file= -n,--quiet,--silent -E,-r,--regexp-extended -i,--in-place? -s,--separate "
        "--follow-symlinks ~-u,--unbuffered")
PROGRAM("seq", play_seq, "+ -s,--separator= -f,--format= -w,--equal-width")
PROGRAM("shuf", play_shuf, "-i,--input-range= -n,--head-count=NUMBER -e,--echo")
PROGRAM("sort", play_sort,
        "-n,--numeric-sort -g,--general-numeric-sort -h,--human-numeric-sort -V,--version-sort -r,--reverse "
        "-f,--ignore-case -b,--ignore-leading-blanks -u,--unique -s,--stable -k,--key=NUMBER -t,--field-separator= "
        "-o,--output= -c,--check -C -z,--zero-terminated ~-S,--buffer-size= ~-T,--temporary-directory= "
        "~--parallel=NUMBER")
PROGRAM("stat", play_stat, "-c,--format= --printf= -L,--dereference -f,--file-system")
PROGRAM("tail", play_tail,
        "-n,--lines=NUMBER -c,--bytes=NUMBER -q,--quiet,--silent -v,--verbose -f f:--follow?name|descriptor -F "
        "--retry ~-s,--sleep-interval=NUMBER")
PROGRAM("tar", play_tar,
        "-c,--create -x,--extract -t,--list -f,--file= -C,--directory= -z,--gzip -v,--verbose -m,--touch "
        "-o,--no-same-owner -O,--to-stdout -h,--dereference --strip-components,--strip=NUMBER --exclude= "
        "--skip-old-files --no-same-permissions ~-p,--preserve-permissions ~--same-owner ~--numeric-owner "
        "~--overwrite ~--no-overwrite-dir ~--warning=")
PROGRAM("tee", play_tee, "-a,--append -i,--ignore-interrupts")
PROGRAM("touch", play_touch, "-c,--no-create -d,--date= -t= -r,--reference= -m -a")
PROGRAM("tr", play_tr, "+ -d,--delete -s,--squeeze-repeats -c,-C,--complement")
PROGRAM("truncate", play_truncate, "-s,--size=NUMBER -c,--no-create")
PROGRAM("uniq", play_uniq,
        "-c,--count -d,--repeated -u,--unique -i,--ignore-case -f,--skip-fields=NUMBER -s,--skip-chars=NUMBER "
        "-w,--check-chars=NUMBER")
PROGRAM("unlink", play_rm, "")
PROGRAM("wc", play_wc, "-l,--lines -w,--words -c,--bytes -m,--chars -L,--max-line-length")
PROGRAM("xargs", play_xargs,
        "+ -0,--null -r,--no-run-if-empty -n,--max-args=NUMBER -L=NUMBER -I= -i,--replace? -d,--delimiter= "
        "-a,--arg-file= -t,--verbose ~-P,--max-procs=NUMBER")
PROGRAM("xxd", play_xxd, "-p,-ps,-plain -c=NUMBER -l=NUMBER")

// Processes and the system
PROGRAM("bc", play_bc, "-l,--mathlib ~-q,--quiet")
PROGRAM("busybox", play_wrapper, "+ --install -s")
PROGRAM("chroot", play_chroot, "+")
PROGRAM("gosu nohup", play_wrapper, "+")
PROGRAM("sleep", play_sleep, "+")
PROGRAM("clear", play_clear, "")
PROGRAM("uptime", play_uptime, "")
PROGRAM("whoami", play_whoami, "")
PROGRAM("df", play_df, "-h,--human-readable -m -T,--print-type -P,--portability ~-k ~-a,--all ~-l,--local")
PROGRAM("dmesg", play_dmesg, "-T,--ctime")
PROGRAM("env", play_env, "+ -i,--ignore-environment -u,--unset= -C,--chdir= -S,--split-string -0,--null")
PROGRAM("free", play_free, "-h,--human -g,--gibi -m,--mebi -b,--bytes ~-k,--kibi")
PROGRAM("hostname", play_hostname, "-i,--ip-address -I,--all-ip-addresses -f,--fqdn,--long -d,--domain -s,--short")
PROGRAM("id", play_id, "-u,--user -g,--group -G,--groups -n,--name ~-r,--real")
PROGRAM("groups", none, "-u,--user -g,--group -G,--groups -n,--name ~-r,--real")
PROGRAM("kill", play_kill, "+ -s,-n,--signal,-SIGNAL=SIGNAL -l,--list")
PROGRAM("killall", play_find_process, "--signal,-s,-SIGNAL=SIGNAL ~-q,--quiet")
PROGRAM("less more", play_cat, "-N -i ~-R ~-r ~-S ~-F ~-X ~-e")
PROGRAM("pager", none, "-N -i ~-R ~-r ~-S ~-F ~-X ~-e")
PROGRAM("mount", play_mount, "-t,--types= -o,--options= -B,--bind -R,--rbind -a,--all --make-shared,--make-rshared ~-l")
PROGRAM("nice", play_wrapper, "+ !-n,--adjustment,-NUMBER=NUMBER")
PROGRAM("nproc", play_nproc, "~--all")
PROGRAM("pgrep pkill", play_find_process,
        "-f,--full -x,--exact -i,--ignore-case -l,--list-name -a,--list-full -c,--count -n,--newest -o,--oldest "
        "-u,-U,--euid,--uid= -P,--parent=NUMBER -d,--delimiter= --signal,-SIGNAL=SIGNAL")
PROGRAM("pidof", play_find_process, "n:-s,--single-shot !-x")
PROGRAM("printenv", play_env, "-0,--null")
PROGRAM("ps", play_ps,
        "-f -l -o,--format= -p,-q,--pid= --ppid= -C= -u,-U,--user= --no-headers,--no-heading ~-e,-A ~-a ~-x ~-w "
        "!--sort=pid|%cpu|%mem|-%cpu|-%mem|-pcpu|-pmem|-rss")
PROGRAM("setsid", play_wrapper, "+ ~-w,--wait")
PROGRAM("sh bash ash dash zsh", play_shell,
        "+ -c -s -e -u -x -f -a -C -E -v,--verbose -o= ~+e,+u,+x ~+o= ~-l,--login ~-i ~-m ~--norc ~--noprofile "
        "~--noediting")
PROGRAM("stdbuf", play_wrapper, "+ ~-i,--input= ~-o,--output= ~-e,--error=")
PROGRAM("sync", play_sync, "~-f,--file-system ~-d,--data")
PROGRAM("time", play_wrapper, "+ -p,--portability")
PROGRAM("timeout", play_timeout, "+ -s,--signal=SIGNAL -k,--kill-after=NUMBER --preserve-status ~--foreground ~-t")
PROGRAM("tini dumb-init catatonit", play_wrapper, "+ ~-s ~-g ~-v,--verbose ~-w ~-c,--single-child")
PROGRAM("top", play_top, "-n=NUMBER -d=NUMBER ~-b ~-c")
PROGRAM("uname", play_uname,
        "-a,--all -s,--kernel-name -n,--nodename -r,--kernel-release -v,--kernel-version -m,--machine -p,--processor "
        "-i,--hardware-platform -o,--operating-system")
PROGRAM("watch", play_watch, "+ -n,--interval=NUMBER -t,--no-title -x,--exec ~-d,--differences ~-c,--color")
PROGRAM("which", play_which, "-a")

// The network
PROGRAM("curl", play_curl,
        "-s,--silent -S,--show-error -f,--fail --fail-with-body --fail-early -I,--head -i,--include -v,--verbose "
        "-L,--location,--location-trusted --max-redirs=NUMBER -o,--output= -O,--remote-name,--remote-name-all "
        "--output-dir= --create-dirs -D,--dump-header= -w,--write-out= --url= -X,--request= -G,--get -H,--header= "
        "-d,--data,--data-ascii= --data-binary= --data-raw= --data-urlencode= --json= -F,--form= -T,--upload-file= "
        "-A,--user-agent= -u,--user= --oauth2-bearer= -b,--cookie= -e,--referer= -m,--max-time=NUMBER "
        "--connect-timeout=NUMBER --retry=NUMBER --retry-delay=NUMBER --retry-max-time=NUMBER --retry-connrefused "
        "--retry-all-errors --resolve= --proto==* -k,--insecure --cacert= -E,--cert= --key= --tls-max= --tlsv1.2 "
        "--tlsv1.3 --ciphers= -V,--version ~-1,--tlsv1,--tlsv1.0,--tlsv1.1 ~-4,--ipv4 -g,--globoff ~-N,--no-buffer "
        "~-q,--disable ~-#,--progress-bar ~--no-progress-meter ~--compressed ~--http1.1 ~--basic ~--noproxy= "
        "~--no-keepalive ~--keepalive-time=NUMBER ~--tcp-nodelay ~--path-as-is ~--cert-type,--key-type=PEM !--http2 "
        "~--anyauth !--interface= !--limit-rate=NUMBER")
PROGRAM("dig", play_dig,
        "-t= -x= -q= +short +search +noall +answer ~-p=53 ~-4 ~+nosearch !+tcp ~+notcp ~+time,+timeout=NUMBER "
        "~+tries,+retry=NUMBER ~+nocmd ~+nocomments ~+nostats ~+noquestion ~+recurse !+norecurse ~+ignore ~+noedns")
PROGRAM("getent", play_getent, "")
PROGRAM("telnet", play_telnet, "")
PROGRAM("host", play_host, "-t= -W=NUMBER ~-4 !-T ~-R=NUMBER")
PROGRAM("ifconfig", play_ifconfig, "~-a")
PROGRAM("ip", play_ip, "+ -4 4:-f,-family=inet -o,-oneline,--oneline -br,-brief,--brief ~-c,-color,--color")
PROGRAM("nc", play_netcat,
        "-l,--listen -k,--keep-open -u,--udp -z -v,--verbose -w,--wait=NUMBER -p= -s= -q=NUMBER -N -d,--recv-only "
        "--send-only -e= -c,--sh-exec= ~-n,--nodns ~-4 ~-t !-i=NUMBER !--max-conns=NUMBER")
PROGRAM("ncat netcat", play_netcat,
        "-l,--listen -k,--keep-open -u,--udp -z -v,--verbose -w,--wait=NUMBER -p= -s= -q=NUMBER -N -d,--recv-only "
        "--send-only -e= -c,--sh-exec= ~-n,--nodns ~-4 ~-t !-i=NUMBER !--max-conns=NUMBER")
PROGRAM("netstat ss", play_netstat,
        "-l,--listening -a,--all -t,--tcp -u,--udp -p,--program,--programs,--processes -H,--no-header ~-n,--numeric "
        "~-4 ~-W,--wide")
PROGRAM("nslookup", play_nslookup, "-type,-query,-querytype,-q= -timeout=NUMBER ~-retry=NUMBER ~-port=53")
PROGRAM("ping", play_ping, "-c=NUMBER -W=NUMBER -w=NUMBER -i=NUMBER -s=NUMBER -q ~-4 ~-n")
PROGRAM("wget", play_wget,
        "-q,--quiet -nv,--no-verbose -S,--server-response --spider,-s -O,--output-document= -o,--output-file= "
        "-P,--directory-prefix= -c,--continue,-N,--timestamping -nc,--no-clobber --content-on-error "
        "-T,--timeout,--connect-timeout,--read-timeout=NUMBER -t,--tries=NUMBER|inf --waitretry=NUMBER "
        "--retry-connrefused --max-redirect=NUMBER -U,--user-agent= --header= --user,--http-user= "
        "--password,--http-password= --post-data,--body-data= --post-file,--body-file= --method= --ca-certificate= "
        "--no-check-certificate ~-v,--verbose ~-4,--inet4-only ~-Y,--proxy= ~--no-proxy ~--no-cache ~--no-hsts "
        "~--auth-no-challenge ~--show-progress ~--progress= ~--https-only ~--dns-timeout=NUMBER ~-w,--wait=NUMBER")

// The web servers of busybox and nginx
PROGRAM("httpd", none, "-f -v -p= -h= !-c= !-u=")
PROGRAM("nginx nginx-debug", none, "-c= -g= -s=stop|quit|reopen|reload -t -T -v -V ~-q ~-e= !-p=")

// Clients of databases
PROGRAM("cqlsh", play_database_client,
        "P:--port= T:--connect-timeout=NUMBER -e,--execute= -f,--file= ~-u,--username= ~-p,--password= "
        "~-k,--keyspace= ~--ssl ~--cqlshrc= ~--credentials= ~--cqlversion= ~--protocol-version= ~--request-timeout= "
        "~--encoding= ~--debug ~-C,--color ~--no-color ~-t,--tty")
PROGRAM("cypher-shell", play_database_client,
        "h:-a,--address,--uri= -f,--file= ~-u,--username= ~-p,--password= ~-d,--database= ~-P,--param= ~--format= "
        "~--encryption= ~--non-interactive ~--fail-fast ~--fail-at-end ~--debug")
PROGRAM("influx", play_database_client,
        "+ h:-host,--host= P:-port,--port= -execute,--execute= ~-username,--username= ~-password,--password= "
        "~-database,--database= ~-format,--format= ~-precision,--precision= ~-ssl,--ssl ~-unsafeSsl ~-pretty")
PROGRAM("mongo mongosh", play_database_client,
        "h:--host= P:--port= -u,--username= -p,--password= --eval= ~--authenticationDatabase= "
        "!--authenticationMechanism= ~--quiet ~--norc ~--ipv6 ~--disableImplicitSessions !--tls,--ssl "
        "!--tlsCAFile,--sslCAFile= !--tlsCertificateKeyFile,--sslPEMKeyFile= ~--tlsAllowInvalidCertificates "
        "~--tlsAllowInvalidHostnames")
PROGRAM("mysql mariadb mysqladmin mariadb-admin", play_database_client,
        "-h,--host= -P,--port= T:--connect-timeout,--connect_timeout=NUMBER -u,--user= -p,--password? -e,--execute= "
        "-D,--database= -N,--skip-column-names ~-s,--silent ~-B,--batch ~-r,--raw ~-A,--no-auto-rehash !-f,--force "
        "~-v,--verbose !-w,--wait? !-S,--socket= ~--protocol= ~--no-defaults !--defaults-file,--defaults-extra-file= "
        "!--login-path= ~--default-character-set= ~--ssl,--skip-ssl !--ssl-mode= !--ssl-ca= !--ssl-cert= !--ssl-key=")
PROGRAM("nodetool", play_database_client,
        "+ -h,--host= P:-p,--port= ~-u,--username= ~-pw,--password= ~-pwf,--password-file= ~-pp,--print-port ~--ssl "
        "~-D=")
PROGRAM("pg_isready", play_database_client,
        "-h,--host= P:-p,--port= T:-t,--timeout=NUMBER -q,--quiet ~-U,--username= ~-d,--dbname=")
PROGRAM("psql", play_database_client,
        "-h,--host= P:-p,--port= -U,--username= -d,--dbname= -c,--command= -f,--file= -l,--list -t,--tuples-only "
        "-A,--no-align ~-v,--set,--variable= ~-w,--no-password ~-W,--password ~-q,--quiet ~-X,--no-psqlrc "
        "~-1,--single-transaction !-a,--echo-all !-e,--echo-queries")
PROGRAM("redis-cli valkey-cli", play_database_client,
        "+ -h= P:-p= T:-t=NUMBER -a,--pass= --user= -u= -e --raw --cluster= --scan --pattern= !-n=NUMBER !-s= ~-c "
        "~-2,-3 ~--no-auth-warning !--tls ~--insecure ~--sni= !--cert= !--key= !--cacert=")
PROGRAM("zkCli.sh", play_database_client, "+ h:-server= ~-timeout= ~-r ~-waitforconnection ~-client-configuration=")

// Packages
PROGRAM("apk", play_install,
        "-s,--simulate -v,--verbose ~-I,--installed "
        "~--no-cache ~-U,--update,--update-cache ~-u,--upgrade ~-q,--quiet ~--no-progress "
        "~-t,--virtual= ~-X,--repository= ~--allow-untrusted ~--purge")
PROGRAM("apt apt-get", play_install,
        "-y,--yes,--assume-yes -s,--simulate,--dry-run -a,--all-versions --reinstall --only-upgrade "
        "--allow-downgrades --allow-change-held-packages --installed --upgradable,--upgradeable ~-q ~--quiet? "
        "!-o,--option= !-t,--target-release= ~--no-install-recommends ~--no-install-suggests ~-f,--fix-broken "
        "~-m,--fix-missing ~--purge ~--auto-remove,--autoremove ~--allow-unauthenticated ~--allow-releaseinfo-change")
PROGRAM("apt-cache apt-mark", none,
        "-y,--yes,--assume-yes -s,--simulate,--dry-run -a,--all-versions --reinstall --only-upgrade "
        "--allow-downgrades --allow-change-held-packages --installed --upgradable,--upgradeable ~-q ~--quiet? "
        "!-o,--option= !-t,--target-release= ~--no-install-recommends ~--no-install-suggests ~-f,--fix-broken "
        "~-m,--fix-missing ~--purge ~--auto-remove,--autoremove ~--allow-unauthenticated ~--allow-releaseinfo-change")
PROGRAM("yum dnf microdnf", play_install,
        "~-y,--assumeyes ~-q,--quiet ~--setopt= ~--disableexcludes= ~--enablerepo= ~--disablerepo= ~--nodocs "
        "~--nogpgcheck ~--allowerasing ~--best,--nobest ~--refresh ~--showduplicates")

// Builtins of the shell
PROGRAM("alias", none, "+ ~-p")
PROGRAM("cd pwd", none, "+ -P ~-L")
PROGRAM("command", none, "+ -v -V ~-p")
PROGRAM("compgen", none, "+ -v -e -A=function|variable|export -G= -W=")
PROGRAM("declare typeset local export readonly", none, "+ -a -A -f -F -g -i -l -n -p -r -u -x ~-t")
PROGRAM("dirs popd pushd umask", none, "+")
PROGRAM("disown", none, "+ -a -h")
PROGRAM("exec", none, "+ !-a=")
PROGRAM("hash", none, "+ ~-r")
PROGRAM("history", none, "+ -c")
PROGRAM("jobs", none, "+ -p ~-r")
PROGRAM("mapfile readarray", none, "+ -t -d= -n=NUMBER -O=NUMBER -s=NUMBER -u=")
PROGRAM("read", none, "+ -r -a= -d= -n=NUMBER -N=NUMBER -p= -t=NUMBER -u= ~-s ~-e")
PROGRAM("shopt", none, "+ -s -u -o -p -q")
PROGRAM("trap", none, "+ -p")
PROGRAM("type", none, "+ -t -p -P")
PROGRAM("ulimit", none, "+ -n -c,-d,-f,-l,-m,-t,-u,-v ~-H ~-S")
PROGRAM("unalias", none, "+ -a")
PROGRAM("unset", none, "+ -f -v -n")
PROGRAM("wait", none, "+ -n")

// On nodes
PROGRAM("nano", play_editor, "R:-v,--view ~-T,--tabsize=NUMBER ~-E,--tabstospaces ~-l,--linenumbers ~-c ~-w ~-i")
PROGRAM("sudo", play_wrapper,
        "+ -u,--user= -i,--login -s,--shell -E,--preserve-env -H,--set-home -l,--list -U,--other-user= -v,--validate "
        "-k,--reset-timestamp -n,--non-interactive ~-S,--stdin ~-p,--prompt=")
PROGRAM("sysctl", play_sysctl, "-a,-A,--all -p p:--load? --system -q,--quiet -n,--values -e,--ignore ~-w,--write")
PROGRAM("vi vim", play_editor, "-c= -e,-E -R ~-s ~-n ~-N ~-u,-U,-i=NONE ~-T= ~--clean")
PROGRAM("editor ex view", none, "-c= -e,-E -R ~-s ~-n ~-N ~-u,-U,-i=NONE ~-T= ~--clean")

// Programs with a syntax of their own
PROGRAM("echo", play_echo, own_syntax)
PROGRAM("printf", play_printf, own_syntax)
PROGRAM("test [", play_test, own_syntax)
PROGRAM("expr", play_expr, own_syntax)
PROGRAM("find", play_find, own_syntax)
PROGRAM("true : usleep", play_true, own_syntax)
PROGRAM("false", play_false, own_syntax)
PROGRAM("rabbitmq-diagnostics rabbitmqctl healthcheck.sh zookeeper-ready", play_database_client, own_syntax)
IMAGE_PROGRAM("stress stress-ng consumer cpustress", run_stress)

// Refused until the toolbox replaces them
PROGRAM("argocd etcdctl etcdutl helm kube-webhook-certgen kubeadm kubectl", refuse_without_toolbox, own_syntax)
IMAGE_PROGRAM("agnhost agnhost-2 nnp sample-apiserver", refuse_without_toolbox)
