/* Usage: delay_line DEVICE MICROSECONDS
 *
 * Reads packets from a TUN device, and writes each one back after a fixed delay.
 *
 * Many kernels of virtual machines lack netem, which does the same. This program is written in C
 * because it shares the cores with the measured systems. The more CPU time a packet costs here, the
 * more the benchmark favours the system that sends the fewest packets.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#define PACKETS_MAX 4096
#define NS_PER_S 1000000000L

/* A ring of the packets in flight. All have the same delay, so the oldest one is due first. */
static struct packet {
    long due_ns;
    ssize_t size;
    char *data;
} ring[PACKETS_MAX];
static long oldest, next;

static long now_ns(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * NS_PER_S + now.tv_nsec;
}

static void deliver_due_packets(int device) {
    for (; oldest < next && ring[oldest % PACKETS_MAX].due_ns <= now_ns(); oldest++) {
        struct packet *packet = &ring[oldest % PACKETS_MAX];
        if (write(device, packet->data, packet->size) < 0) warn("lost a packet");
        free(packet->data);
    }
}

/* Waits until a packet arrives, or the oldest packet is due. */
static void wait_for_work(int device) {
    long left_ns = oldest < next ? ring[oldest % PACKETS_MAX].due_ns - now_ns() : NS_PER_S;
    if (left_ns <= 0) return;
    struct timespec timeout = {left_ns / NS_PER_S, left_ns % NS_PER_S};
    ppoll(&(struct pollfd){.fd = device, .events = POLLIN}, 1, &timeout, NULL);
}

static void receive_packets(int device, long delay_ns) {
    static char buffer[1 << 16];
    ssize_t size;
    while (next - oldest < PACKETS_MAX && (size = read(device, buffer, sizeof buffer)) > 0) {
        char *data = memcpy(malloc(size), buffer, size);
        ring[next++ % PACKETS_MAX] = (struct packet){now_ns() + delay_ns, size, data};
    }
}

int main(int argc, char **argv) {
    if (argc != 3) errx(2, "usage: delay_line DEVICE MICROSECONDS");
    long delay_ns = 1000 * atol(argv[2]);
    struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
    strncpy(request.ifr_name, argv[1], IFNAMSIZ - 1);
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    if (device < 0 || ioctl(device, TUNSETIFF, &request)) err(1, "cannot open %s", argv[1]);
    for (;;) {
        deliver_due_packets(device);
        wait_for_work(device);
        receive_packets(device, delay_ns);
    }
}
