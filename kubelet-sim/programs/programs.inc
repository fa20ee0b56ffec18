// All simulated programs, a row for each. program_table.cpp includes this file, and cmake/manual/ makes
// docs/reference/programs.md of it; the comments between the rows are its headings.
//
// PROGRAM(NAMES, COMMAND, NODE_PROGRAM, OPTIONS)
//   NAMES          separated by spaces; a subcommand follows its program after a hyphen: "crictl-ps"
//   COMMAND        the Command that runs in a container whose image has that name (libs/os/images/tables/)
//   NODE_PROGRAM   the NodeProgram that each node has in /usr/bin. `plain_file`: nodes have the file, and run COMMAND
//                  or say "not simulated"
//   OPTIONS        those that CommandLine accepts and prints for --help, as Programs::find_options describes them;
//                  `own_syntax` for a program that does not use CommandLine
// The row declares its functions, so they need no header. Either can be `none`. With neither, the row has only the
// options of a builtin, a subcommand or a server.
//
// IMAGE_PROGRAM(NAMES, COMMAND) is a program that only certain images have, and that keeps running like their servers.

// Files and text
PROGRAM("awk gawk mawk", play_awk, none, "+ -F= -v= -f= ~-W=interactive")
PROGRAM("base64", play_base64, none, "-d,--decode -w,--wrap=NUMBER")
PROGRAM("basename", play_basename, none, "-a,--multiple -s,--suffix=")
PROGRAM("cat", play_cat, none,
        "-n,--number -b,--number-nonblank -s,--squeeze-blank -A,--show-all -E,--show-ends -T,--show-tabs "
        "-v,--show-nonprinting -e -t ~-u")
PROGRAM("chmod", play_chmod, none,
        "-R,--recursive -f,--silent,--quiet -v,--verbose -c,--changes --reference= ~--preserve-root")
PROGRAM("chown chgrp", play_chown, none,
        "-R,--recursive -f,--silent,--quiet -v,--verbose -c,--changes -h,--no-dereference -H -L --reference= ~-P "
        "~--dereference ~--preserve-root")
PROGRAM("cmp", play_cmp, none, "-s,--quiet,--silent")
PROGRAM("cp", play_copy, none,
        "-a,--archive -r,-R,--recursive -p --preserve? --no-preserve= -L,--dereference -H -P,--no-dereference -d "
        "-n,--no-clobber -u,--update -i,--interactive -t,--target-directory= -T,--no-target-directory -v,--verbose "
        "-f,--force --remove-destination --parents ~--reflink=auto|never ~--sparse=auto|always|never")
PROGRAM("cut", play_cut, none,
        "-d,--delimiter= -f,--fields= -c,--characters= -b,--bytes= -s,--only-delimited o:--output-delimiter= "
        "C:--complement ~-n")
PROGRAM("date", play_date, none,
        "-d,--date= -r,--reference= -s,--set= -I,--iso-8601? 3:--rfc-3339= -R,--rfc-email,--rfc-2822 "
        "~-u,--utc,--universal")
PROGRAM("dd", play_dd, none, "")
PROGRAM("diff", play_diff, none,
        "-u,--unified?NUMBER -U=NUMBER -q,--brief -s,--report-identical-files -r,--recursive -N,--new-file "
        "-i,--ignore-case -b,--ignore-space-change -w,--ignore-all-space -B,--ignore-blank-lines ~--color?auto|never "
        "~-a,--text")
PROGRAM("dirname", play_dirname, none, "")
PROGRAM("envsubst", play_envsubst, plain_file, "")
PROGRAM("rev", play_rev, none, "")
PROGRAM("tac", play_tac, none, "")
PROGRAM("yes", play_yes, none, "")
PROGRAM("du", play_du, none,
        "-s,--summarize -d,--max-depth=NUMBER -h,--human-readable -m -b,--bytes -a,--all -c,--total ~-k")
PROGRAM("fallocate", play_truncate, none, "-l,--length=NUMBER")
PROGRAM("fold", play_fold, none, "-w,--width=NUMBER -b,--bytes")
PROGRAM("grep egrep fgrep", play_grep, none,
        "-e,--regexp= -f,--file= -E,--extended-regexp -F,--fixed-strings -P,--perl-regexp -i,-y,--ignore-case "
        "-v,--invert-match -w,--word-regexp -x,--line-regexp -c,--count -l,--files-with-matches "
        "-L,--files-without-match -m,--max-count=NUMBER -o,--only-matching -q,--quiet,--silent -s,--no-messages "
        "-H,--with-filename -h,--no-filename -n,--line-number -A,--after-context=NUMBER -B,--before-context=NUMBER "
        "-C,--context,-NUMBER=NUMBER --no-group-separator -r,--recursive -R,--dereference-recursive --include= "
        "--exclude= --exclude-dir= -I ~-G,--basic-regexp ~-a,--text ~--binary-files=text "
        "~--color,--colour?auto|never ~--line-buffered")
PROGRAM("gzip gunzip zcat", play_gzip, none,
        "-d,--decompress -c,--stdout -k,--keep -t,--test -f,--force ~-q,--quiet ~-n,--no-name "
        "~-1,-2,-3,-4,-5,-6,-7,-8,-9,--fast,--best")
PROGRAM("head", play_head, none, "-n,--lines=NUMBER -c,--bytes=NUMBER -q,--quiet,--silent -v,--verbose")
PROGRAM("hexdump hd", play_hexdump, plain_file, "-C -n=NUMBER -v")
PROGRAM("install", play_any_install, none,
        "-m,--mode= -o,--owner= -g,--group= -d,--directory -D -t,--target-directory= ~-c")
PROGRAM("jq", play_jq, plain_file,
        "-r,--raw-output -j,--join-output -c,--compact-output -e,--exit-status -n,--null-input -s,--slurp "
        "-R,--raw-input -S,--sort-keys -f,--from-file --indent=1|2|3|4|5|6|7 --arg=PAIR --argjson=PAIR "
        "--rawfile=PAIR ~-M,--monochrome-output ~--unbuffered")
PROGRAM("ln", play_ln, none,
        "-s,--symbolic -f,--force -n,--no-dereference -T,--no-target-directory -t,--target-directory= -v,--verbose")
PROGRAM("ls", play_ls, none,
        "-l -g -o -n,--numeric-uid-gid -a,--all -A,--almost-all -d,--directory -h,--human-readable -r,--reverse "
        "-R,--recursive -t -S --sort=time|size --group-directories-first --full-time --time-style=long-iso|full-iso "
        "-p -F,--classify -L,--dereference -1 -C ~--color?auto|never ~-k ~-q")
PROGRAM("md5sum sha1sum sha224sum sha256sum sha384sum sha512sum", play_checksum, none,
        "-c,--check -s,--status --quiet --ignore-missing -b,--binary ~-t,--text ~--strict")
PROGRAM("mkdir", play_mkdir, none, "-m,--mode= -p,--parents -v,--verbose")
PROGRAM("mkfifo", play_mkdir, none, "-m,--mode=")
PROGRAM("mktemp", play_mktemp, none, "-d,--directory -u,--dry-run -p= --tmpdir? -t --suffix= -q,--quiet")
PROGRAM("mv", play_copy, none,
        "-n,--no-clobber -u,--update -i,--interactive -t,--target-directory= -T,--no-target-directory -v,--verbose "
        "-f,--force")
PROGRAM("nl", play_nl, none,
        "-b,--body-numbering=a|t -w,--number-width=NUMBER -s,--number-separator= -v,--starting-line-number=NUMBER")
PROGRAM("od", play_od, none,
        "-A,--address-radix=n|x|d|o -t,--format=c|x*|o*|u*|d* -N,--read-bytes=NUMBER -v,--output-duplicates -c -b -x "
        "-d -i")
PROGRAM("paste", play_paste, none, "-d,--delimiters= -s,--serial")
PROGRAM("readlink", play_readlink, none,
        "-f,--canonicalize -e,--canonicalize-existing -m,--canonicalize-missing -n,--no-newline ~-q,--quiet")
PROGRAM("realpath", play_readlink, none,
        "-e,--canonicalize-existing -m,--canonicalize-missing -s,--no-symlinks -q,--quiet")
PROGRAM("rm", play_rm, none, "-r,-R,--recursive -f,--force -d,--dir -v,--verbose ~--preserve-root ~--no-preserve-root")
PROGRAM("rmdir", play_rmdir, none, "-p,--parents -v,--verbose --ignore-fail-on-non-empty")
PROGRAM("sed", play_sed, none,
        "-e,--expression= -f,--file= -n,--quiet,--silent -E,-r,--regexp-extended -i,--in-place? -s,--separate "
        "--follow-symlinks ~-u,--unbuffered")
PROGRAM("seq", play_seq, none, "+ -s,--separator= -f,--format= -w,--equal-width")
PROGRAM("shuf", play_shuf, none, "-i,--input-range= -n,--head-count=NUMBER -e,--echo")
PROGRAM("sort", play_sort, none,
        "-n,--numeric-sort -g,--general-numeric-sort -h,--human-numeric-sort -V,--version-sort -r,--reverse "
        "-f,--ignore-case -b,--ignore-leading-blanks -u,--unique -s,--stable -k,--key=NUMBER -t,--field-separator= "
        "-o,--output= -c,--check -C -z,--zero-terminated ~-S,--buffer-size= ~-T,--temporary-directory= "
        "~--parallel=NUMBER")
PROGRAM("stat", play_stat, none, "-c,--format= --printf= -L,--dereference -f,--file-system")
PROGRAM("tail", play_tail, none,
        "-n,--lines=NUMBER -c,--bytes=NUMBER -q,--quiet,--silent -v,--verbose -f f:--follow?name|descriptor -F "
        "--retry ~-s,--sleep-interval=NUMBER")
PROGRAM("tar", play_tar, none,
        "-c,--create -x,--extract -t,--list -f,--file= -C,--directory= -z,--gzip -v,--verbose -m,--touch "
        "-o,--no-same-owner -O,--to-stdout -h,--dereference --strip-components,--strip=NUMBER --exclude= "
        "--skip-old-files --no-same-permissions ~-p,--preserve-permissions ~--same-owner ~--numeric-owner "
        "~--overwrite ~--no-overwrite-dir ~--warning=")
PROGRAM("tee", play_tee, none, "-a,--append -i,--ignore-interrupts")
PROGRAM("touch", play_touch, none, "-c,--no-create -d,--date= -t= -r,--reference= -m -a")
PROGRAM("tr", play_tr, none, "+ -d,--delete -s,--squeeze-repeats -c,-C,--complement")
PROGRAM("truncate", play_truncate, none, "-s,--size=NUMBER -c,--no-create")
PROGRAM("uniq", play_uniq, none,
        "-c,--count -d,--repeated -u,--unique -i,--ignore-case -f,--skip-fields=NUMBER -s,--skip-chars=NUMBER "
        "-w,--check-chars=NUMBER")
PROGRAM("unlink", play_rm, none, "")
PROGRAM("wc", play_wc, none, "-l,--lines -w,--words -c,--bytes -m,--chars -L,--max-line-length")
PROGRAM("xargs", play_xargs, none,
        "+ -0,--null -r,--no-run-if-empty -n,--max-args=NUMBER -L=NUMBER -I= -i,--replace? -d,--delimiter= "
        "-a,--arg-file= -t,--verbose ~-P,--max-procs=NUMBER")
PROGRAM("xxd", play_xxd, plain_file, "-p,-ps,-plain -c=NUMBER -l=NUMBER")

// Processes and the system
PROGRAM("bc", play_bc, none, "-l,--mathlib ~-q,--quiet")
PROGRAM("busybox", play_wrapper, none, "+ --install -s")
PROGRAM("chroot", play_chroot, none, "+")
PROGRAM("gosu nohup", play_wrapper, none, "+")
PROGRAM("sleep", play_sleep, none, "+")
PROGRAM("clear", play_clear, none, "")
PROGRAM("uptime", play_uptime, plain_file, "")
PROGRAM("whoami", play_whoami, none, "")
PROGRAM("df", play_df, none, "-h,--human-readable -m -T,--print-type -P,--portability ~-k ~-a,--all ~-l,--local")
PROGRAM("dmesg", play_dmesg, none, "-T,--ctime")
PROGRAM("env", play_env, none, "+ -i,--ignore-environment -u,--unset= -C,--chdir= -S,--split-string -0,--null")
PROGRAM("free", play_free, run_free, "-h,--human -g,--gibi -m,--mebi -b,--bytes ~-k,--kibi")
PROGRAM("hostname", play_hostname, none,
        "-i,--ip-address -I,--all-ip-addresses -f,--fqdn,--long -d,--domain -s,--short")
PROGRAM("id", play_id, run_id, "-u,--user -g,--group -G,--groups -n,--name ~-r,--real")
PROGRAM("groups", none, run_id, "-u,--user -g,--group -G,--groups -n,--name ~-r,--real")
PROGRAM("kill", play_kill, none, "+ -s,-n,--signal,-SIGNAL=SIGNAL -l,--list")
PROGRAM("killall", play_find_process, run_pgrep, "--signal,-s,-SIGNAL=SIGNAL ~-q,--quiet")
PROGRAM("less more", play_cat, run_pager, "-N -i ~-R ~-r ~-S ~-F ~-X ~-e")
PROGRAM("pager", none, run_pager, "-N -i ~-R ~-r ~-S ~-F ~-X ~-e")
PROGRAM("mount", play_mount, none,
        "-t,--types= -o,--options= -B,--bind -R,--rbind -a,--all --make-shared,--make-rshared ~-l")
PROGRAM("nice", play_wrapper, none, "+ ~-n,--adjustment,-NUMBER=NUMBER")
PROGRAM("nproc", play_nproc, run_nproc, "~--all")
PROGRAM("pgrep pkill", play_find_process, run_pgrep,
        "-f,--full -x,--exact -i,--ignore-case -l,--list-name -a,--list-full -c,--count -n,--newest -o,--oldest "
        "-u,-U,--euid,--uid= -P,--parent=NUMBER -d,--delimiter= --signal,-SIGNAL=SIGNAL")
PROGRAM("pidof", play_find_process, run_pgrep, "n:-s,--single-shot ~-x")
PROGRAM("printenv", play_env, none, "-0,--null")
PROGRAM("ps", play_ps, run_ps,
        "-f -l -o,--format= -p,-q,--pid= --ppid= -C= -u,-U,--user= --no-headers,--no-heading ~-e,-A ~-a ~-x ~-w "
        "~--sort=pid|%cpu|%mem|-%cpu|-%mem|-pcpu|-pmem|-rss")
PROGRAM("setsid", play_wrapper, none, "+ ~-w,--wait")
PROGRAM("sh bash ash dash zsh", play_shell, none,
        "+ -c -s -e -u -x -f -a -C -E -v,--verbose -o= ~+e,+u,+x ~+o= ~-l,--login ~-i ~-m ~--norc ~--noprofile "
        "~--noediting")
PROGRAM("stdbuf", play_wrapper, none, "+ ~-i,--input= ~-o,--output= ~-e,--error=")
PROGRAM("sync", play_sync, none, "~-f,--file-system ~-d,--data")
PROGRAM("time", play_wrapper, none, "+ -p,--portability")
PROGRAM("timeout", play_timeout, none,
        "+ -s,--signal=SIGNAL -k,--kill-after=NUMBER --preserve-status ~--foreground ~-t")
PROGRAM("tini dumb-init catatonit", play_wrapper, none, "+ ~-s ~-g ~-v,--verbose ~-w ~-c,--single-child")
PROGRAM("top", play_top, plain_file, "-n=NUMBER -d=NUMBER ~-b ~-c")
PROGRAM("uname", play_uname, none,
        "-a,--all -s,--kernel-name -n,--nodename -r,--kernel-release -v,--kernel-version -m,--machine -p,--processor "
        "-i,--hardware-platform -o,--operating-system")
PROGRAM("watch", play_watch, plain_file, "+ -n,--interval=NUMBER -t,--no-title -x,--exec ~-d,--differences ~-c,--color")
PROGRAM("which", play_which, none, "-a")

// The network
PROGRAM("curl", play_curl, plain_file,
        "-s,--silent -S,--show-error -f,--fail --fail-with-body --fail-early -I,--head -i,--include -v,--verbose "
        "-L,--location,--location-trusted --max-redirs=NUMBER -o,--output= -O,--remote-name,--remote-name-all "
        "--output-dir= --create-dirs -D,--dump-header= -w,--write-out= --url= -X,--request= -G,--get -H,--header= "
        "-d,--data,--data-ascii= --data-binary= --data-raw= --data-urlencode= --json= -F,--form= -T,--upload-file= "
        "-A,--user-agent= -u,--user= --oauth2-bearer= -b,--cookie= -e,--referer= -m,--max-time=NUMBER "
        "--connect-timeout=NUMBER --retry=NUMBER --retry-delay=NUMBER --retry-max-time=NUMBER --retry-connrefused "
        "--retry-all-errors --resolve= --proto==* -k,--insecure --cacert= -E,--cert= --key= --tls-max= --tlsv1.2 "
        "--tlsv1.3 --ciphers= -V,--version ~-1,--tlsv1,--tlsv1.0,--tlsv1.1 ~-4,--ipv4 ~-g,--globoff ~-N,--no-buffer "
        "~-q,--disable ~-#,--progress-bar ~--no-progress-meter ~--compressed ~--http1.1 ~--basic ~--noproxy= "
        "~--no-keepalive ~--keepalive-time=NUMBER ~--tcp-nodelay ~--path-as-is ~--cert-type,--key-type=PEM ~--http2 "
        "~--anyauth ~--interface= ~--limit-rate=NUMBER")
PROGRAM("dig", play_dig, plain_file,
        "-t= -x= -q= +short +search +noall +answer ~-p=53 ~-4 ~+nosearch ~+tcp,+notcp ~+time,+timeout=NUMBER "
        "~+tries,+retry=NUMBER ~+nocmd ~+nocomments ~+nostats ~+noquestion ~+recurse,+norecurse ~+ignore ~+noedns")
PROGRAM("getent", play_getent, none, "")
PROGRAM("telnet", play_telnet, none, "")
PROGRAM("host", play_host, plain_file, "-t= -W=NUMBER ~-4 ~-T ~-R=NUMBER")
PROGRAM("ifconfig", play_ifconfig, plain_file, "~-a")
PROGRAM("ip", play_ip, run_ip, "+ -4 4:-f,-family=inet -o,-oneline,--oneline -br,-brief,--brief ~-c,-color,--color")
PROGRAM("nc", play_netcat, plain_file,
        "-l,--listen -k,--keep-open -u,--udp -z -v,--verbose -w,--wait=NUMBER -p= -s= -q=NUMBER -N -d,--recv-only "
        "--send-only -e= -c,--sh-exec= ~-n,--nodns ~-4 ~-t ~-i=NUMBER ~--max-conns=NUMBER")
PROGRAM("ncat netcat", play_netcat, none,
        "-l,--listen -k,--keep-open -u,--udp -z -v,--verbose -w,--wait=NUMBER -p= -s= -q=NUMBER -N -d,--recv-only "
        "--send-only -e= -c,--sh-exec= ~-n,--nodns ~-4 ~-t ~-i=NUMBER ~--max-conns=NUMBER")
PROGRAM("netstat ss", play_netstat, run_ss,
        "-l,--listening -a,--all -t,--tcp -u,--udp -p,--program,--programs,--processes -H,--no-header ~-n,--numeric "
        "~-4 ~-W,--wide")
PROGRAM("nslookup", play_nslookup, plain_file, "-type,-query,-querytype,-q= -timeout=NUMBER ~-retry=NUMBER ~-port=53")
PROGRAM("ping", play_ping, plain_file, "-c=NUMBER -W=NUMBER -w=NUMBER -i=NUMBER -s=NUMBER -q ~-4 ~-n")
PROGRAM("wget", play_wget, plain_file,
        "-q,--quiet -nv,--no-verbose -S,--server-response --spider,-s -O,--output-document= -o,--output-file= "
        "-P,--directory-prefix= -c,--continue,-N,--timestamping -nc,--no-clobber --content-on-error "
        "-T,--timeout,--connect-timeout,--read-timeout=NUMBER -t,--tries=NUMBER|inf --waitretry=NUMBER "
        "--retry-connrefused --max-redirect=NUMBER -U,--user-agent= --header= --user,--http-user= "
        "--password,--http-password= --post-data,--body-data= --post-file,--body-file= --method= --ca-certificate= "
        "--no-check-certificate ~-v,--verbose ~-4,--inet4-only ~-Y,--proxy= ~--no-proxy ~--no-cache ~--no-hsts "
        "~--auth-no-challenge ~--show-progress ~--progress= ~--https-only ~--dns-timeout=NUMBER ~-w,--wait=NUMBER")

// The web servers of busybox and nginx
PROGRAM("httpd", none, none, "-f -v -p= -h= ~-c= ~-u=")
PROGRAM("nginx nginx-debug", none, none, "-c= -g= -s=stop|quit|reopen|reload -t -T -v -V ~-q ~-e= ~-p=")

// Clients of databases
PROGRAM("cqlsh", play_database_client, none,
        "P:--port= T:--connect-timeout=NUMBER -e,--execute= -f,--file= ~-u,--username= ~-p,--password= "
        "~-k,--keyspace= ~--ssl ~--cqlshrc= ~--credentials= ~--cqlversion= ~--protocol-version= ~--request-timeout= "
        "~--encoding= ~--debug ~-C,--color ~--no-color ~-t,--tty")
PROGRAM("cypher-shell", play_database_client, none,
        "h:-a,--address,--uri= -f,--file= ~-u,--username= ~-p,--password= ~-d,--database= ~-P,--param= ~--format= "
        "~--encryption= ~--non-interactive ~--fail-fast ~--fail-at-end ~--debug")
PROGRAM("influx", play_database_client, none,
        "+ h:-host,--host= P:-port,--port= -execute,--execute= ~-username,--username= ~-password,--password= "
        "~-database,--database= ~-format,--format= ~-precision,--precision= ~-ssl,--ssl ~-unsafeSsl ~-pretty")
PROGRAM("mongo mongosh", play_database_client, none,
        "h:--host= P:--port= -u,--username= -p,--password= --eval= ~--authenticationDatabase= "
        "~--authenticationMechanism= ~--quiet ~--norc ~--ipv6 ~--disableImplicitSessions ~--tls,--ssl "
        "~--tlsCAFile,--sslCAFile= ~--tlsCertificateKeyFile,--sslPEMKeyFile= ~--tlsAllowInvalidCertificates "
        "~--tlsAllowInvalidHostnames")
PROGRAM("mysql mariadb mysqladmin mariadb-admin", play_database_client, none,
        "-h,--host= -P,--port= T:--connect-timeout,--connect_timeout=NUMBER -u,--user= -p,--password? -e,--execute= "
        "-D,--database= -N,--skip-column-names ~-s,--silent ~-B,--batch ~-r,--raw ~-A,--no-auto-rehash ~-f,--force "
        "~-v,--verbose ~-w,--wait? ~-S,--socket= ~--protocol= ~--no-defaults ~--defaults-file,--defaults-extra-file= "
        "~--login-path= ~--default-character-set= ~--ssl,--skip-ssl ~--ssl-mode= ~--ssl-ca= ~--ssl-cert= ~--ssl-key=")
PROGRAM("nodetool", play_database_client, none,
        "+ -h,--host= P:-p,--port= ~-u,--username= ~-pw,--password= ~-pwf,--password-file= ~-pp,--print-port ~--ssl "
        "~-D=")
PROGRAM("pg_isready", play_database_client, none,
        "-h,--host= P:-p,--port= T:-t,--timeout=NUMBER -q,--quiet ~-U,--username= ~-d,--dbname=")
PROGRAM("psql", play_database_client, none,
        "-h,--host= P:-p,--port= -U,--username= -d,--dbname= -c,--command= -f,--file= -l,--list -t,--tuples-only "
        "-A,--no-align ~-v,--set,--variable= ~-w,--no-password ~-W,--password ~-q,--quiet ~-X,--no-psqlrc "
        "~-1,--single-transaction ~-a,--echo-all ~-e,--echo-queries")
PROGRAM("redis-cli valkey-cli", play_database_client, none,
        "+ -h= P:-p= T:-t=NUMBER -a,--pass= --user= -u= -e --raw --cluster= --scan --pattern= ~-n=NUMBER ~-s= ~-c "
        "~-2,-3 ~--no-auth-warning ~--tls ~--insecure ~--sni= ~--cert= ~--key= ~--cacert=")
PROGRAM("zkCli.sh", play_database_client, none,
        "+ h:-server= ~-timeout= ~-r ~-waitforconnection ~-client-configuration=")

// Packages
PROGRAM("apk", play_install, none,
        "-s,--simulate -v,--verbose ~-I,--installed "
        "~--no-cache ~-U,--update,--update-cache ~-u,--upgrade ~-q,--quiet ~--no-progress "
        "~-t,--virtual= ~-X,--repository= ~--allow-untrusted ~--purge")
PROGRAM("apt apt-get", play_install, none,
        "-y,--yes,--assume-yes -s,--simulate,--dry-run -a,--all-versions --reinstall --only-upgrade "
        "--allow-downgrades --allow-change-held-packages --installed --upgradable,--upgradeable ~-q ~--quiet? "
        "~-o,--option= ~-t,--target-release= ~--no-install-recommends ~--no-install-suggests ~-f,--fix-broken "
        "~-m,--fix-missing ~--purge ~--auto-remove,--autoremove ~--allow-unauthenticated ~--allow-releaseinfo-change")
PROGRAM("apt-cache apt-mark", none, none,
        "-y,--yes,--assume-yes -s,--simulate,--dry-run -a,--all-versions --reinstall --only-upgrade "
        "--allow-downgrades --allow-change-held-packages --installed --upgradable,--upgradeable ~-q ~--quiet? "
        "~-o,--option= ~-t,--target-release= ~--no-install-recommends ~--no-install-suggests ~-f,--fix-broken "
        "~-m,--fix-missing ~--purge ~--auto-remove,--autoremove ~--allow-unauthenticated ~--allow-releaseinfo-change")
PROGRAM("dpkg dpkg-query", none, none,
        "-i,--install -l,--list -r,--remove -P,--purge -s,--status -W,--show -f,--showformat= --get-selections "
        "--print-architecture")
PROGRAM("yum dnf microdnf", play_install, none,
        "~-y,--assumeyes ~-q,--quiet ~--setopt= ~--disableexcludes= ~--enablerepo= ~--disablerepo= ~--nodocs "
        "~--nogpgcheck ~--allowerasing ~--best,--nobest ~--refresh ~--showduplicates")

// Builtins of the shell
PROGRAM("alias", none, none, "+ ~-p")
PROGRAM("cd pwd", none, none, "+ -P ~-L")
PROGRAM("command", none, none, "+ -v -V ~-p")
PROGRAM("compgen", none, none, "+ -v -e -A=function|variable|export -G= -W=")
PROGRAM("declare typeset local export readonly", none, none, "+ -a -A -f -F -g -i -l -n -p -r -u -x ~-t")
PROGRAM("dirs popd pushd umask", none, none, "+")
PROGRAM("disown", none, none, "+ -a -h")
PROGRAM("exec", none, none, "+ ~-a=")
PROGRAM("hash", none, none, "+ ~-r")
PROGRAM("history", none, none, "+ -c")
PROGRAM("jobs", none, none, "+ -p ~-r")
PROGRAM("mapfile readarray", none, none, "+ -t -d= -n=NUMBER -O=NUMBER -s=NUMBER -u=")
PROGRAM("read", none, none, "+ -r -a= -d= -n=NUMBER -N=NUMBER -p= -t=NUMBER -u= ~-s ~-e")
PROGRAM("shopt", none, none, "+ -s -u -o -p -q")
PROGRAM("trap", none, none, "+ -p")
PROGRAM("type", none, none, "+ -t -p -P")
PROGRAM("ulimit", none, none, "+ -n -c,-d,-f,-l,-m,-t,-u,-v ~-H ~-S")
PROGRAM("unalias", none, none, "+ -a")
PROGRAM("unset", none, none, "+ -f -v -n")
PROGRAM("wait", none, none, "+ -n")

// On nodes
PROGRAM("apparmor_parser", none, run_apparmor_parser,
        "-R,--remove ~-r,--replace ~-a,--add ~-q,--quiet ~-v,--verbose ~-W,--write-cache ~-K,--skip-cache "
        "-C,--Complain -N,--names -Q,--skip-kernel-load ~-T,--skip-read-cache ~-I,--Include=")
PROGRAM("busybox-addgroup", none, none, "-g,--gid= -S,--system")
PROGRAM("busybox-adduser", none, none,
        "-h,--home= -g,--gecos= -s,--shell= -G,--ingroup= -u,--uid= -S,--system -H,--no-create-home "
        "~-D,--disabled-password")
PROGRAM("crictl", none, run_crictl,
        "+ ~-r,--runtime-endpoint,-i,--image-endpoint=unix:///run/containerd/containerd.sock|"
        "unix:///var/run/containerd/containerd.sock|/run/containerd/containerd.sock|"
        "/var/run/containerd/containerd.sock ~-t,--timeout= ~-D,--debug")
PROGRAM("crictl-exec", none, none, "+ -i,--interactive ~-t,--tty ~-s,--sync")
PROGRAM("crictl-images crictl-image crictl-img", none, none, "-q,--quiet --digests --no-trunc ~-o,--output=table")
PROGRAM("crictl-info crictl-inspect crictl-inspectp crictl-inspecti", none, none,
        "-o,--output=json|yaml|go-template --template= -q,--quiet")
PROGRAM("crictl-logs", none, none, "-f,--follow --tail=NUMBER --since= -t,--timestamps -p,--previous")
PROGRAM("crictl-pods", none, none,
        "-q,--quiet --name= --namespace= -s,--state=ready|notready --id= --label= --no-trunc ~-o,--output=table")
PROGRAM("crictl-ps", none, none,
        "-a,--all -q,--quiet -l,--latest -n,--last=NUMBER --name= --namespace= --image= "
        "-s,--state=created|running|exited|unknown -p,--pod= --id= --label= --no-trunc ~-o,--output=table")
PROGRAM("crictl-pull crictl-stopp crictl-version", none, none, "")
PROGRAM("crictl-rm", none, none, "-f,--force -a,--all")
PROGRAM("crictl-rmp", none, none, "-a,--all ~-f,--force")
PROGRAM("crictl-stats", none, none, "-a,--all -p,--pod= --id= --label= ~-o,--output=table")
PROGRAM("crictl-stop", none, none, "-t,--timeout=NUMBER")
PROGRAM("arch", none, run_scripted_tool, "")
PROGRAM("help", none, run_help, "")
PROGRAM("hostnamectl lscpu", none, run_scripted_tool, "")
PROGRAM("man", none, run_man, "")
PROGRAM("reset", none, run_scripted_tool, "")
PROGRAM("column", none, run_scripted_tool, "-t,--table -s,--separator=")
PROGRAM("docker podman", none, run_docker, "+")
PROGRAM("docker-build podman-build", none, none,
        "-t,--tag= -f,--file= --build-arg= --target= --label= -q,--quiet --network=host|default ~--no-cache ~--rm "
        "~--force-rm ~--load ~--progress= ~--platform=linux/amd64 ~--format=oci|docker")
PROGRAM("docker-exec podman-exec", none, none, "+ -i,--interactive ~-t,--tty")
PROGRAM("docker-export podman-export", none, none, "-o,--output=")
PROGRAM("docker-history podman-history docker-images podman-images", none, none,
        "-q,--quiet --no-trunc --format= ~-a,--all")
PROGRAM("docker-inspect podman-inspect docker-image-inspect podman-image-inspect", none, none,
        "--format,-f= --type=image|container")
PROGRAM("docker-kill podman-kill docker-start podman-start docker-tag podman-tag docker-image-tree "
        "podman-image-tree", none, none, "")
PROGRAM("docker-load podman-load", none, none, "-i,--input= ~-q,--quiet")
PROGRAM("docker-login podman-login", none, none, "-u,--username= -p,--password= --password-stdin ~--tls-verify?")
PROGRAM("docker-logs podman-logs", none, none, "-f,--follow --tail,-n=NUMBER|all")
PROGRAM("docker-ps podman-ps", none, none, "-a,--all -q,--quiet --no-trunc --format=")
PROGRAM("docker-pull podman-pull docker-push podman-push", none, none, "~-q,--quiet ~--tls-verify?")
PROGRAM("docker-rm podman-rm docker-rmi podman-rmi", none, none, "-f,--force -a,--all")
PROGRAM("docker-run podman-run docker-create podman-create", none, none,
        "+ -d,--detach -i,--interactive -t,--tty --rm --name= -e,--env= -u,--user= -w,--workdir= -p,--publish= "
        "-v,--volume= --entrypoint= --read-only --network,--net=host|bridge --pid=container:* ~--restart=")
PROGRAM("docker-save podman-save", none, none,
        "-o,--output= --format=docker-archive|oci-archive ~-q,--quiet ~-m,--multi-image-archive")
PROGRAM("docker-stop podman-stop", none, none, "-t,--time,--timeout=NUMBER -a,--all")
PROGRAM("gpasswd", none, run_gpasswd, "-a,--add= -d,--delete=")
PROGRAM("groupadd addgroup", none, run_groupadd, "-g,--gid= -r,--system -f,--force")
PROGRAM("groupdel delgroup", none, run_groupdel, "")
PROGRAM("lsmod", none, run_lsmod, "")
PROGRAM("service", none, run_service, "")
PROGRAM("whereis", none, run_whereis, "")
PROGRAM("iptables", none, run_iptables, "-t,--table=filter|nat -S,--list-rules -L,--list ~-n,--numeric ~-w,--wait")
PROGRAM("iptables-save", none, run_iptables_save, "-t,--table=filter|nat")
PROGRAM("journalctl", none, run_journalctl,
        "-u,--unit= -t,--identifier= -n,--lines=NUMBER|all -S,--since= -U,--until= -g,--grep= -f,--follow "
        "-r,--reverse -p,--priority=emerg|alert|crit|err|warning|notice|info|debug|0|1|2|3|4|5|6|7 "
        "-o,--output=short|short-iso|cat -b b:--boot?0 -q,--quiet --no-hostname ~-e,--pager-end ~--no-pager "
        "~-x,--catalog ~-l,--full ~-a,--all ~--utc ~--system")
PROGRAM("lsb_release", none, run_scripted_tool,
        "-a,--all -i,--id -d,--description -r,--release -c,--codename -s,--short")
PROGRAM("lsof", none, run_lsof, "-i? -t ~-n ~-P ~-s=TCP:LISTEN")
PROGRAM("mkswap", none, run_mkswap, "~-L,--label= ~-U,--uuid= ~-f,--force")
PROGRAM("modprobe rmmod", none, run_modprobe, "-r,--remove -a,--all -q,--quiet")
PROGRAM("nano", play_editor, run_editor,
        "R:-v,--view ~-T,--tabsize=NUMBER ~-E,--tabstospaces ~-l,--linenumbers ~-c ~-w ~-i")
PROGRAM("python3--m-json.tool", none, none, "--sort-keys --indent=NUMBER --compact --no-ensure-ascii")
PROGRAM("scp", none, run_scp,
        "-r -P=NUMBER -p ~-q ~-C ~-O ~-3 ~-i= "
        "~-o=StrictHostKeyChecking*|UserKnownHostsFile*|ConnectTimeout*|BatchMode*|LogLevel*|ServerAlive*")
PROGRAM("ssh", none, run_ssh,
        "+ -l= -p=NUMBER -n ~-q ~-t ~-T ~-C ~-A ~-x ~-4 ~-i= "
        "~-o=StrictHostKeyChecking*|UserKnownHostsFile*|ConnectTimeout*|BatchMode*|LogLevel*|ServerAlive*")
PROGRAM("shred", none, run_shred,
        "-u,--remove ~-z,--zero ~-x,--exact ~-f,--force ~-v,--verbose ~-n,--iterations=NUMBER")
PROGRAM("strings", none, run_strings, "-n,--bytes= ~-a,--all")
PROGRAM("su", none, run_su, "-c,--command= -l,--login -s,--shell=")
PROGRAM("sudo", play_wrapper, run_sudo,
        "+ -u,--user= -i,--login -s,--shell -E,--preserve-env -H,--set-home -l,--list -U,--other-user= -v,--validate "
        "-k,--reset-timestamp ~-n,--non-interactive ~-S,--stdin ~-p,--prompt=")
PROGRAM("swapon", none, run_swapon, "-a,--all -s,--summary -v,--verbose ~--show")
PROGRAM("swapoff", none, run_swapoff, "-a,--all -s,--summary -v,--verbose ~--show")
PROGRAM("sysctl", play_sysctl, run_sysctl,
        "-a,-A,--all -p p:--load? --system -q,--quiet -n,--values -e,--ignore ~-w,--write")
PROGRAM("systemctl", none, run_systemctl,
        "--now -q,--quiet -a,--all --state= --failed -p,--property= --value --no-legend -n,--lines=NUMBER --no-block "
        "~-t,--type=service ~--no-pager ~-l,--full ~--plain ~--system ~-f,--force")
PROGRAM("tree", none, run_scripted_tool, "-a -L=NUMBER")
PROGRAM("update-ca-certificates", none, run_update_ca_certificates, "~-f,--fresh ~-v,--verbose")
PROGRAM("useradd adduser", none, run_useradd,
        "-c,--comment,--gecos= -d,--home,--home-dir= -g,--gid,--ingroup= -G,--groups= -m,--create-home "
        "-M,--no-create-home -N,--no-user-group -r,--system -s,--shell= -u,--uid= -o,--non-unique ~-U,--user-group "
        "~-p,--password= ~--disabled-password,--disabled-login ~--quiet ~-l,--no-log-init")
PROGRAM("userdel deluser", none, run_userdel, "-r,--remove,--remove-home -f,--force ~--quiet")
PROGRAM("usermod", none, run_usermod,
        "-a,--append -r,--remove -G,--groups= -c,--comment= -d,--home= -g,--gid= -s,--shell= -u,--uid= "
        "-o,--non-unique")
PROGRAM("visudo", none, run_visudo, "-c,--check -f,--file= -q,--quiet")
PROGRAM("vi vim", play_editor, run_editor, "-c= -e,-E -R ~-s ~-n ~-N ~-u,-U,-i=NONE ~-T= ~--clean")
PROGRAM("editor ex view", none, run_editor, "-c= -e,-E -R ~-s ~-n ~-N ~-u,-U,-i=NONE ~-T= ~--clean")

// Security tools of nodes
PROGRAM("bom", none, run_bom,
        "-i,--image= --image-archive= -o,--output= --format=json|tag-value --name= --fields=name|name,version "
        "~-n,--namespace= ~-a,--analyze-images ~--log-level=")
PROGRAM("dockerd", none, run_dockerd,
        "-H,--host= -G,--group= --config-file= --validate ~--containerd= ~-D,--debug ~-l,--log-level= ~--tls?false")
PROGRAM("falco", none, run_falco,
        "-c= -r= -o,--option= -M=NUMBER -V,--validate= --dry-run -L --list?syscall -p,--print= ~-U,--unbuffered ~-A "
        "~-v ~--pidfile=")
PROGRAM("kube-bench", none, run_kube_bench,
        "--targets,-s= --check,-c= --skip= --json --outputfile= --exit-code=NUMBER --noresults --noremediations "
        "--nosummary ~--benchmark=cis-1.* ~--version= ~-D,--config-dir= ~--config= ~--include-test-output")
PROGRAM("trivy", none, run_trivy,
        "-s,--severity= -f,--format=table|json|cyclonedx|spdx|spdx-json -o,--output= --input= --ignore-unfixed "
        "--exit-code=NUMBER --download-db-only ~-q,--quiet ~--no-progress ~--scanners=vuln "
        "~--pkg-types,--vuln-type=os* ~--skip-db-update,--skip-update ~--skip-java-db-update ~--offline-scan "
        "~--timeout= ~--cache-dir=")

// Programs with a syntax of their own
PROGRAM("echo", play_echo, none, own_syntax)
PROGRAM("printf", play_printf, none, own_syntax)
PROGRAM("test [", play_test, none, own_syntax)
PROGRAM("expr", play_expr, none, own_syntax)
PROGRAM("find", play_find, none, own_syntax)
PROGRAM("true : usleep", play_true, none, own_syntax)
PROGRAM("false", play_false, none, own_syntax)
PROGRAM("kubectl", play_kubectl, run_node_kubectl, own_syntax)
PROGRAM("argocd", play_argocd, none, own_syntax)
PROGRAM("kube-webhook-certgen", play_webhook_certgen, none, own_syntax)
PROGRAM("helm", play_cluster_installer, run_helm, own_syntax)
PROGRAM("kubeadm", play_cluster_installer, none, own_syntax)
PROGRAM("rabbitmq-diagnostics rabbitmqctl healthcheck.sh zookeeper-ready", play_database_client, none, own_syntax)
PROGRAM("etcdctl etcdutl", play_etcd_client, none, own_syntax)
PROGRAM("k", none, run_k, own_syntax)
PROGRAM("yq", none, run_yq, own_syntax)
PROGRAM("python3", none, run_node_python, own_syntax)
PROGRAM("aa-enforce aa-complain", none, run_apparmor_mode, own_syntax)
PROGRAM("aa-status apparmor_status", none, run_apparmor_status, own_syntax)
PROGRAM("kubeloop-strict", none, run_strictly, own_syntax)
PROGRAM("kubeloop-next-start", none, run_next_start, own_syntax)
PROGRAM("kubelet containerd", none, run_daemon_by_hand, own_syntax)
IMAGE_PROGRAM("stress stress-ng consumer cpustress", run_stress)
IMAGE_PROGRAM("agnhost agnhost-2", play_agnhost)
IMAGE_PROGRAM("nnp", play_no_new_privileges)
IMAGE_PROGRAM("sample-apiserver", play_sample_api_server)

// Not simulated
PROGRAM("iptables-restore ip6tables ip6tables-save ipvsadm nft conntrack bridge ctr runc cryptsetup losetup lsblk "
        "lsns blkid taskset timedatectl resolvectl systemd-cgls reboot shutdown sudoedit", none, plain_file, own_syntax)
PROGRAM("cilium gator hubble istioctl kubesec opa", none, plain_file, own_syntax)
