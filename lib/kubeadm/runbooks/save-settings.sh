# The program changes only settings that already run
is_settings_run() {
  on serving << 'HOST'
# @define_comparison@
# @find_wanted@
list_planned "$stored" > "$scratch/old"
list_planned "$wanted" > "$scratch/new"
cd "$scratch"
names=$({
  comm -23 new old | comm -23 - running
  comm -12 old running | comm -23 - new
} | cut -f 1 | sed -nE '/^[a-z-]+: (--|env |volume |image$)/p' | sort -u)
if [ -z "$names" ]; then echo yes && return; fi
echo "no: the program differs from $host in ${names//$'\n'/, }. Describe the cluster as it runs, save that, and then change the program"
HOST
}
