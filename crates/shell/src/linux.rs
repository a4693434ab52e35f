//! The files that every machine starts with.

use crate::disk::{Content, Disk, Inode};
use crate::utilities;
use std::rc::Rc;

impl Disk {
    /// Creates the root file system of a small Linux system, of 100 GiB.
    #[must_use]
    pub fn linux(hostname: &str, now: u64) -> Disk {
        const DIRECTORIES: &str = "dev etc home lib media mnt opt proc run sbin srv sys \
            usr/bin usr/local/bin usr/share var/lib var/log var/run";
        const USERS: &str = "root:x:0:0:root:/root:/bin/sh\n\
            daemon:x:1:1:daemon:/usr/sbin:/bin/false\n\
            bin:x:2:2:bin:/bin:/bin/false\n\
            www-data:x:33:33:www-data:/var/www:/bin/false\n\
            nobody:x:65534:65534:nobody:/home:/bin/false\n";
        const GROUPS: &str = "root:x:0:\ndaemon:x:1:\nbin:x:2:\nwww-data:x:33:\nnogroup:x:65534:\n";
        let directories = DIRECTORIES
            .split(' ')
            .map(|path| (path, Inode::directory(0o755, now)));
        let temporary =
            ["tmp", "var/tmp", "dev/shm"].map(|path| (path, Inode::directory(0o1777, now)));
        let devices = ["dev/null", "dev/zero", "dev/random", "dev/urandom"]
            .map(|path| (path, Inode::new(Content::Device, 0o666, now)));
        let files = [
            ("etc/passwd", USERS),
            ("etc/group", GROUPS),
            ("etc/hostname", &format!("{hostname}\n")),
            ("etc/hosts", "127.0.0.1\tlocalhost\n"),
        ]
        .map(|(path, text)| (path, Inode::file(text, 0o644, now)));
        let program = Inode::file("", 0o755, now);
        let programs = utilities::programs().map(|name| (name.into(), program.clone()));
        let programs = Inode::new(Content::Directory(Rc::new(programs.collect())), 0o755, now);
        let mut disk = Disk::new("/dev/sda1", "ext4", 100 << 30, Inode::directory(0o755, now));
        for (path, inode) in directories
            .chain(temporary)
            .chain(devices)
            .chain(files)
            .chain([("bin", programs), ("root", Inode::directory(0o700, now))])
        {
            disk.install(path, inode).expect("the paths are distinct");
        }
        disk
    }
}
