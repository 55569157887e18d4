# Usage: boot.sh ROOT WORK CONTROLLERS...
#
# PID 1 of new namespaces. Runs Docker in the root folder ROOT until stdin is closed. The folder WORK
# appears there as /work, and has all that Docker stores.
set -euo pipefail
root=$1 work=$2

mount --bind "$root" "$root"
cd "$root"
mkdir -p work var/lib/docker "$work/docker"
mount --bind "$work" work
mount --bind "$work/docker" var/lib/docker
mount --rbind /dev dev
mount -t tmpfs tmpfs run
mount -t tmpfs tmpfs tmp
mount -t proc proc proc
mount -t sysfs -o ro sysfs sys
# Docker tunes the kernel. Only the settings of the network belong to these namespaces.
mount --bind proc/sys/net proc/sys/net
mount --rbind proc/sys proc/sys
mount -o remount,bind,ro proc/sys

if [ $# -gt 2 ]; then # version 1 of control groups
    mount -t tmpfs tmpfs sys/fs/cgroup
    for controllers in "${@:3}"; do
        mkdir "sys/fs/cgroup/$controllers"
        mount -t cgroup -o "$controllers" cgroup "sys/fs/cgroup/$controllers"
    done
else # a group with processes cannot pass controllers on
    mount -t cgroup2 cgroup2 sys/fs/cgroup
    mkdir sys/fs/cgroup/engine
    for pid in $(<sys/fs/cgroup/cgroup.procs); do
        echo "$pid" >sys/fs/cgroup/engine/cgroup.procs || true
    done
    echo "+cpu +memory +pids" >sys/fs/cgroup/cgroup.subtree_control
fi

pivot_root . mnt
hash -r
umount --lazy /mnt
ip link set lo up
dockerd --iptables=false --ip6tables=false --storage-driver overlay2 &
read -r || true
